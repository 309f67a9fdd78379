/**
 * Checks the clauses with which every status sentence names its faults. A node's condition is found by experiment, so
 * the checks do not depend on the fields that the sentences read.
 */
import { isCut, sidesAmong } from '../../../../src/models/kernel/network-state.ts';
import type { Addressed, NetworkState } from '../../../../src/models/kernel/network-state.ts';
import type { ModelEvent } from '../../../../src/models/kernel/model.ts';
import type { PhraseValues } from '../../../../src/story/text/strings.ts';
import type { Seen } from './oracle.ts';

type Networked = Seen<
  { readonly network: NetworkState<Addressed>; readonly config: { readonly clockSkewUs?: unknown } },
  unknown
>;

/** @param events - Those of the run so far, newest first. */
type FaultClaim = (values: PhraseValues, seen: Networked, events: readonly ModelEvent[]) => boolean;

/** The ids in a list such as `n1, n2 and 3 others`. */
export const idsIn = (list: PhraseValues[string] | undefined): string[] =>
  String(list).match(/\b[a-z]+\d+(?:-\d+)?\b/g) ?? [];

const countIn = (list: PhraseValues[string] | undefined): number =>
  idsIn(list).length + Number(/(\d+) others$/.exec(String(list))?.[1] ?? 0);

const accepts = ({ tryOut }: Networked, action: string, target: string): boolean =>
  tryOut([{ action, target }], 0).some(({ type, node }) => type.endsWith(`.${action}`) && node === target);

const ofEach =
  (holds: (id: string, seen: Networked, events: readonly ModelEvent[]) => boolean): FaultClaim =>
  ({ names, count }, seen, events) =>
    countIn(names) === count && idsIn(names).every((id) => holds(id, seen, events));

const isBack = ofEach((id, seen) => accepts(seen, 'crash', id) && !accepts(seen, 'thaw', id));

/**
 * The same for a part of a system, by the latest fault of each replica. An experiment would replace the state that its
 * ledger watches. Undefined if the name is not that of a part.
 */
function isPartBack({ names }: PhraseValues, events: readonly ModelEvent[]): boolean | undefined {
  const own = events.filter(
    ({ type, node }) => /\.(?:crash|kill|recover|freeze|thaw|slow)$/.test(type) && node?.startsWith(`${names}-`),
  );
  const latest = own.filter((event) => event === own.find(({ node }) => node === event.node));
  return own.length > 0 ? latest.every(({ type }) => /recover|thaw|slow/.test(type)) : undefined;
}

const slownessOf = (id: string, events: readonly ModelEvent[]): number =>
  Number(events.find(({ type, node }) => type === 'fault.slow' && node === id)?.data['factor'] ?? 1);

/** The partition's clocks can also be off by a setting. */
const isSkewed = (id: string, { state }: Networked, events: readonly ModelEvent[]): boolean =>
  events.some(({ type, node }) => type === 'fault.skew' && node === id) || Boolean(state.config.clockSkewUs);

const pairsOf = (names: PhraseValues[string] | undefined, others: PhraseValues[string] | undefined) =>
  idsIn(names).flatMap((one) => idsIn(others).map((other) => [one, other] as const));

const linksIn = ({ state }: Networked): number =>
  new Set([...state.network.cutLinks].map((way) => way.split('>').sort().join())).size;

export const faultClaims: { readonly [key: string]: FaultClaim } = {
  'fault.now.down': ofEach((id, seen) => !accepts(seen, 'crash', id)),
  'fault.now.back': (values, seen, events) => isPartBack(values, events) ?? isBack(values, seen, events),
  'fault.now.frozen': ofEach((id, seen) => accepts(seen, 'thaw', id)),
  'fault.now.slow': ofEach((id, _, events) => slownessOf(id, events) > 1),
  'fault.now.slow-messages': ({ node, factor }, _, events) => slownessOf(String(node), events) === factor,

  'fault.now.clock': ({ node, ms }, seen, events) => Number(ms) > 0 && isSkewed(String(node), seen, events),
  'fault.now.clocks': ofEach(isSkewed),

  'fault.now.cut': ofEach((id, { state: { network } }) => {
    const others = network.groups?.find((side) => !side.includes(id) && side.length > 0) ?? [];
    return network.groups !== null && others.some((other) => isCut(network, id, other) && isCut(network, other, id));
  }),
  'fault.now.cut-from': ({ names, others }, { state: { network } }) =>
    pairsOf(names, others).every(([a, b]) => isCut(network, a, b) && isCut(network, b, a)),
  'fault.now.one-way': ({ names, others }, { state: { network } }) =>
    pairsOf(names, others).every(([from, to]) => isCut(network, from, to)),
  'fault.now.sides': ({ count }, { state: { network } }) =>
    Number(count) > 2 && Number(count) <= sidesAmong(network, network.groups!.flat()).length + 1,
  'fault.now.links': ({ count }, seen) => Number(count) > 1 && Number(count) <= linksIn(seen),
};
