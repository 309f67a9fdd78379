/** What a layout tells the parts of a picture, and what it needs to know. */
import { sidesAmong } from '../../../models/kernel/network-state.ts';
import type { LogEntry } from '../../../models/raft-cluster/log.ts';
import type { Layout, Needs } from '../../../scene/kits/server-ring.ts';
import type { Floor, Point } from '../../../scene/picture.ts';
import { includes } from '../../../story/picture/layers.ts';
import type { RaftMoment } from '../raft-cluster.types.ts';

export interface Way {
  readonly from: Floor;
  readonly to: Floor;
}

export interface ClusterLayout extends Layout {
  /** A trio is up to three large servers, which leave room for more detail than a ring. */
  readonly form: 'ring' | 'trio';
  /** What a record has written on it, in a log or on its way there. */
  readonly records: 'indexes' | 'terms' | 'commands';
  /** Set if commands are written with their place in the sequence. */
  readonly numbered?: (entry: LogEntry) => string;
  /** The scale of the records. */
  readonly size: number;
  /** The scale of the stopwatches, if they are enlarged. */
  readonly timerSize?: number;
  /** The label of a message that carries a numbered record, if there is room for one. */
  readonly entriesLabel?: string;
  /** Whether a message goes without a label, because another says the same. */
  readonly isQuiet?: (message: { readonly from: string; readonly to: string }) => boolean;
  /** After a fault, a callout says whether a majority is left. */
  readonly namesMajority?: boolean;
  /** A free place for the list of voters. */
  readonly listAt: Point;
  readonly wayOf: (from: string, to: string) => Way;
}

/** The client, and the server that it talks to. Empty in a picture without a client. */
export type Guest = Pick<Needs, 'client' | 'contact'>;

export const placeOf = ({ places }: Pick<Layout, 'places'>, id: string): Floor => places.get(id) ?? { x: 0, z: 0 };

/** The point on the floor that appears at the middle of a node's body. */
export function middleOf(layout: Pick<Layout, 'places' | 'scale'>, id: string): Floor {
  const { x, z } = placeOf(layout, id);
  return { x, z: z - layout.scale };
}

/** What a record without a command shows. A term has a letter, since a bare number would read as an index. */
export const numberOn = (
  { text }: RaftMoment,
  records: ClusterLayout['records'] | undefined,
  { index, term }: Pick<LogEntry, 'index' | 'term'>,
): string => (records === 'terms' ? text('raft-cluster.term-short', { term }) : String(index));

export function needsOf(moment: RaftMoment, records?: ClusterLayout['records']) {
  const { members, network } = moment.state;
  const ids = [...members.keys()];
  const logs = [...members.values()].map(({ node }) => node.durable.log);
  const digits = Math.max(
    ...logs.map((log) => numberOn(moment, records, { index: log.lastIndex, term: log.lastTerm }).length),
  );
  return { ids, sides: sidesAmong(network, ids), digits, hasLogs: includes(moment, 'logs') };
}
