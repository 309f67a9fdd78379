/** Finds arrows that follow the data instead of the calls, as in `db --> api --> user`. */
import { distancesFrom } from './graph.ts';
import type { Arrow, Box } from './graph.ts';
import type { Kinds } from './node-kinds.ts';
import { isMonitor, isTooling, subjectOf } from './roles.ts';
import { arrowSays, nodeIs } from './vocabulary.ts';

export interface DataFlow {
  /** Nodes that only receive data, and are therefore the ones that request it. */
  readonly readers: readonly Box[];
  /** Each of these represents a call in the opposite direction. */
  readonly reads: ReadonlySet<Arrow>;
}

/** Whether the data is pushed rather than requested. */
export const isPushed = ({ to, label }: Arrow): boolean =>
  nodeIs.worker(to.heading) ||
  arrowSays.event(to.heading) ||
  (['async', 'event', 'produce', 'replication'] as const).some((word) => arrowSays[word](label));

/**
 * In `writers --> cube -->|SQL| report` with `analyst --> report`, the report has clients of its own and no other source of
 * data, so it sends the queries.
 */
function isQueryResult(arrow: Arrow, arrows: readonly Arrow[], kinds: Kinds): boolean {
  const { from, to, label } = arrow;
  const others = arrows.filter((each) => each !== arrow);
  const callers = others.filter((each) => each.to === to).map((each) => each.from);
  return (
    [from, to].every((box) => kinds.get(box) === 'service' && !isMonitor(box) && !nodeIs.router(box.heading)) &&
    (arrowSays.read(label) || nodeIs.client(subjectOf(to))) &&
    !isPushed(arrow) &&
    !others.some((each) => each.from === to || each.from === from) &&
    callers.length > 0 &&
    callers.every((box) => kinds.get(box) === 'clients' && !distancesFrom([box], others).has(from))
  );
}

/** @param isStated - Whether a `<ds-node>` sets the kind of this node. */
export function dataFlowOf(arrows: readonly Arrow[], kinds: Kinds, isStated: (box: Box) => boolean): DataFlow {
  const into = (box: Box): readonly Arrow[] => arrows.filter(({ from, to }) => to === box && !isTooling(from));
  const sources = new Set(
    [...kinds.keys()].filter(
      (box) => kinds.get(box) === 'database' || (kinds.get(box) === 'cache' && into(box).length === 0),
    ),
  );
  // A node that also has a caller belongs to a chain of requests.
  const fed = new Set(sources);
  for (const box of fed)
    for (const { to } of arrows.filter(({ from }) => from === box))
      if (
        kinds.get(to) !== 'queue' &&
        !isMonitor(to) &&
        into(to).every((each) => fed.has(each.from) && !isPushed(each))
      )
        fed.add(to);
  const isNamedClient = (box: Box): boolean =>
    !/\b(?:service|api|server|gateway|backend)\b/i.test(subjectOf(box)) &&
    [subjectOf(box), box.name].some((text) => nodeIs.person(text) || nodeIs.client(text));
  const readers = [...fed].filter(
    (box) =>
      !arrows.some(({ from }) => from === box) &&
      (kinds.get(box) === 'clients' || (kinds.get(box) === 'service' && !isStated(box) && isNamedClient(box))),
  );
  const reads = new Set(readers.flatMap(into));
  for (const { from } of reads) if (!sources.has(from)) for (const arrow of into(from)) reads.add(arrow);
  for (const arrow of arrows) if (isQueryResult(arrow, arrows, kinds)) reads.add(arrow);
  return { readers, reads };
}
