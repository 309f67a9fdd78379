/** Keeps a former name working in the results that `ds-elements/models/*` exposes. */

interface Result {
  readonly problems: readonly { readonly code: string }[];
}

type Named<Problem extends Result['problems'][number]> = Problem & {
  /** @deprecated Use `code`. */
  readonly fault: Problem['code'];
};

export type WithFormerNames<Given extends Result> = Omit<Given, 'problems'> & {
  readonly problems: readonly Named<Given['problems'][number]>[];
};

/** Repeats the `code` of each problem as `fault`. */
export const withFormerNames = <Given extends Result>(result: Given): WithFormerNames<Given> => ({
  ...result,
  problems: result.problems.map((problem) => ({ ...problem, fault: problem.code })),
});
