/** Puts the result of a reader's action ahead of a diagram's status, in which an older fault would often hide it. */
import { isCut } from '../../models/kernel/network-state.ts';
import type { Cuts } from '../../models/kernel/network-state.ts';
import type { Moment, Sentence } from '../concept.ts';
import type { SharedId } from '../../languages/words.ts';

type Played = Pick<Moment<{ readonly network: Cuts }, SharedId>, 'state' | 'text' | 'name' | 'readerActions'>;

/** About two lines in a column of text, and four on a phone. */
const mostLetters = 150;

/**
 * The result, followed by the status. The status loses its explanation if both would not fit. If the status may report
 * the same fault, give the result in its words, so that the fault is not reported twice.
 */
export function leadWith(result: string | undefined, status: Sentence): Sentence {
  const whole = `${status.strong} ${status.rest}`.trim();
  // The status may say the same already, perhaps as the start of a longer sentence.
  if (!result || whole.startsWith(result.slice(0, -1)) || whole.includes(result)) return status;

  return { strong: result, rest: result.length + whole.length > mostLetters ? status.strong : whole };
}

/**
 * Names one frozen node, slow node or cut link, preferring the one that the reader acted on last.
 *
 * @param nodes - The nodes that are up.
 * @param links - The pairs of nodes that send messages to each other.
 */
export function lastingFault(
  { state: { network }, text, name, readerActions = [] }: Played,
  nodes: readonly { readonly id: string; readonly frozen: boolean; readonly factor: number }[],
  links: readonly (readonly [string, string])[],
): string | undefined {
  const faults = new Map<string | undefined, string>();
  for (const { id, frozen, factor } of nodes)
    if (frozen || factor > 1)
      faults.set(id, text(`fault.say.${frozen ? 'freeze' : 'slow'}`, { node: name(id), factor }));

  const cut = links
    .flatMap(
      ([a, b]) =>
        [
          [b, a],
          [a, b],
        ] as const,
    )
    .find(([from, to]) => isCut(network, from, to));
  if (cut) {
    const [from, to] = cut;
    const kind = isCut(network, to, from) ? 'two' : 'one-way';
    const sides = text(`fault.sides.${kind}`, { side: name(from), other: name(to), count: 1 });
    faults.set('cut', text('fault.say.cut', { sides }));
  }

  const own = readerActions.flatMap(({ action, target }) => faults.get(action === 'cut' ? action : target) ?? []);
  return own.at(-1) ?? [...faults.values()][0];
}
