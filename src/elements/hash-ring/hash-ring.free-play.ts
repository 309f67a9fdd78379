/** What the ring does and shows once a reader has taken over. */
import { findKey, positionOf } from '../../models/hash-ring/lookups.ts';
import { turnOf } from '../../models/hash-ring/state.ts';
import type { Walk } from '../../models/hash-ring/state.ts';
import type { Action } from '../../models/kernel/model.ts';
import { topicsOf } from '../../story/reader-actions.ts';
import { pictureFor } from './stories/intro.ts';
import type { RingMoment } from './hash-ring.types.ts';

/** Whether an introduction may have the small ring, whose hash the author did not choose. */
export const mayBeSmall = (scenario: unknown): boolean => /^intro(-moves|-replicas)?$/.test(String(scenario));

export function freePlay(moment: RingMoment): readonly Action[] {
  const { config, walks, lastLookup } = moment.state;
  // The introduction's hash puts a server's tokens side by side, so more of them would not even out the shares.
  if (mayBeSmall(moment.settings.scenario) && config.hash === 'fnv1a' && topicsOf(moment).at(-1) === 'vnodes')
    return [{ action: 'set', args: { name: 'hash', value: 'murmur3' } }];

  // The latest key is looked up again, to show where it is now. Replicas need a key even if there was none.
  if (config.lookupRate !== 0 || walks.some(({ arrived }) => !arrived)) return [];
  if (lastLookup) return [{ action: 'lookup', target: lastLookup.key }];
  return topicsOf(moment).at(-1) === 'replicas' || moment.settings.picture === 'lookup' ? [{ action: 'lookup' }] : [];
}

/**
 * After a change of these settings, an introduction shows the shares, or drops the ring if the algorithm has none. The
 * picture of one key's replicas stays, because it shows where any action has put them.
 */
export function freePicture(moment: RingMoment): string | undefined {
  const { settings, state } = moment;
  const isChanged = topicsOf(moment).some((topic) => topic === 'vnodes' || topic === 'algorithm');
  if (!isChanged || !moment.isIntroduction || settings.picture === 'lookup') return undefined;

  return pictureFor({ ...settings, servers: state.servers.length }, 'ownership');
}

/** Whether the reader caused the last change of the placement, and has asked for nothing else since. */
export const isReadersChange = (moment: RingMoment): boolean =>
  moment.state.lastChange?.atUs === (moment.readerActions?.at(-1)?.timeUs ?? -1) && askedKey(moment) === undefined;

/** Whether the last change was one of the hash. If `freePlay` made it, its count is not that of the reader's action. */
export const isRehashed = ({ state, last }: RingMoment): boolean =>
  state.lastChange?.kind === 'rebuild' && last?.('ring.rebuild')?.data['reason'] === 'hash';

/** The key that shows the result of the reader's latest action, if any does. */
function askedKey(moment: RingMoment): string | undefined {
  const { target, args } = moment.readerActions?.at(-1) ?? {};
  const topic = topicsOf(moment).at(-1);
  if (topic === 'replicas') return moment.state.config.lookupRate === 0 ? moment.state.lastLookup?.key : undefined;
  return topic === 'lookup' || topic === 'add-key' ? (target ?? args?.['key'])?.toString().slice(0, 64) : undefined;
}

/** A key that has come to rest at its present owner. */
export function restingWalk({ state }: RingMoment, key: string): Walk {
  const { owners, token } = findKey(state, key);
  const from = turnOf(positionOf(state, key));
  const at = token === null ? from : turnOf(token);
  const times = { startUs: -1, endUs: 0, forgetUs: Infinity, arrived: true };
  return { id: 'last', key, from, to: at < from ? at + 1 : at, owner: owners[0] ?? 0, ...times };
}

/** The walk of the key that the reader asked about. It stays until their next action. */
export function readersWalk(moment: RingMoment): Walk | undefined {
  const key = askedKey(moment);
  if (key === undefined) return undefined;
  return moment.state.walks.find((walk) => walk.key === key && !walk.arrived) ?? restingWalk(moment, key);
}

/** The walks to show. The last is the one to explain. */
export function walksAt(moment: RingMoment): readonly Walk[] {
  const own = readersWalk(moment);
  const { state, nowUs } = moment;
  // A key that has arrived stays for a while, but not beside a server that no longer owns it.
  const isCurrent = ({ key, owner, arrived }: Walk): boolean =>
    !arrived || (findKey(state, key).owners[0] ?? 0) === owner;
  const others = state.walks.filter((walk) => nowUs < walk.forgetUs && walk.key !== own?.key && isCurrent(walk));
  return own ? [...others, own] : others;
}
