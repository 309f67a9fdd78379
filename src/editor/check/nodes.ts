/** Every node of a story. Clients are only in the picture, and nodes come and go, so it is looked at several times. */
import type { Diagram } from '../../document/source/diagram.ts';
import { momentOf } from '../../story/moment.ts';
import type { Moment } from '../../story/concept.ts';
import { pictureOf } from '../../story/picture/picture-of.ts';
import { runInSlices } from '../../story/run/slices.ts';
import { startRun, storyLength } from '../../story/story.ts';
import { withNodeNames } from '../../story/text/names.ts';

const samples = 12;
/** The author is waiting, so the nodes that join a heavy run after this many events are not listed. */
const maxEvents = 50_000;

interface Looking {
  /** In order. By default they are spread over the story. */
  readonly times?: readonly number[];
  /** Also the clients that this figure's picture leaves out. */
  readonly hasHidden?: boolean;
}

/** @param describe - Called at the first moment at which a node is seen. */
export async function nodesOf<Node>(
  { story, concept, settings, endMs }: Diagram,
  describe: (id: string, moment: Moment<unknown>) => Node,
  { times, hasHidden }: Looking = {},
): Promise<Node[]> {
  const nodes = new Map<string, Node>();
  const run = startRun(story);
  const lengthMs = Math.min(endMs, storyLength(story));
  const step = hasHidden ? { picture: 'auto', hide: '', follow: true } : null;
  for (const ms of times ?? Array.from({ length: samples + 1 }, (_, at) => (lengthMs * at) / samples)) {
    const isReached = await runInSlices(run, ms, () => run.timeline.handled < maxEvents);
    const moment = momentOf(story, run, { settings, step });
    await concept.growth?.load(moment);
    const asked = new Set<string>();
    const name = withNodeNames(moment.name, (id) => {
      asked.add(id);
      return moment.name(id);
    });
    const drawn = pictureOf(concept, { ...moment, name }).nodes.map(({ id }) => id);
    for (const id of [...concept.nodes(moment.state), ...drawn.filter((each) => asked.has(each))])
      if (!nodes.has(id)) nodes.set(id, describe(id, moment));
    if (!isReached) break;
  }
  return [...nodes.values()];
}
