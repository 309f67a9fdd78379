/** Partitions and healing. A new partition replaces the previous one unless it is added, and link cuts always add. */
import { cutLink, heal as healNetwork } from '../kernel/network.ts';
import { combined } from '../kernel/sides.ts';
import type { Context } from './context.ts';
import type { PartitionState } from './state.ts';
import { withClients } from './state.ts';
import type { Kind, Partition } from './partition.ts';
import { makePartition } from './partition.ts';
import { recordCuts } from './invariants.ts';

/** How long a flapping partition stays in each state. Long enough for a side to elect a primary. */
export const flapUs = ({ config }: PartitionState): number => Math.floor(1.5 * config.detectTimeoutUs);

/** Applies the current partition and link cuts to the network. */
function apply({ state, world, rules }: Context): void {
  healNetwork(state.network, null, world);
  const directions = [...(state.wall === null ? [] : rules.directions(state.wall)), ...state.links];
  for (const direction of new Set(directions)) cutLink(state.network, direction, world);
  recordCuts(state.witness, state.wall, state.links, world.nowUs);
}

export function setLinks(context: Context, links: Iterable<string>): void {
  context.state.links = new Set(links);
  apply(context);
}

const groupsText = (sides: Partition['sides']): string =>
  sides.map((side) => side.filter((id) => !id.startsWith('c')).join(',')).join('|');

function raise(context: Context, sides: Partition['sides'], kind: Kind): void {
  context.state.wall = makePartition(withClients(sides, context.state.clients), kind);
  apply(context);
  const groups = groupsText(sides);
  context.world.emit('fault.cut', { groups });
  context.world.emit('partition.cut', { groups, kind });
}

function lift(context: Context): void {
  const { wall, links } = context.state;
  context.state.wall = null;
  apply(context);
  context.world.emit('fault.heal', links.size > 0 && wall !== null ? { link: groupsText(wall.sides) } : {});
  context.world.emit('partition.heal', { left: links.size });
}

/** Partitions the network. Returns false if a bridge would leave nothing cut. */
export function cutSides(context: Context, sides: Partition['sides'], kind: Kind, isAdded = false): boolean {
  const { state, world } = context;
  if (context.rules.directions(makePartition(sides, kind)).length === 0) return false;
  const earlier = isAdded ? state.wall : null;
  const canCombine = earlier?.kind === 'full' && kind === 'full';
  // Sides cannot describe two partitions of other kinds, so the earlier one stays as cut links.
  if (earlier && !canCombine) state.links = new Set([...state.links, ...context.rules.directions(earlier)]);
  state.flapping = null;
  raise(context, canCombine ? combined(earlier.sides, sides) : sides, kind);
  if (kind === 'flapping') {
    state.flapping = { sides, changesUs: world.nowUs + flapUs(state) };
    world.schedule(flapUs(state), 'flap', null);
  }
  return true;
}

/** Toggles a flapping partition. */
export function onFlap(context: Context): void {
  const { state, world } = context;
  if (state.flapping === null || state.flapping.changesUs !== world.nowUs) return;
  if (state.wall === null) raise(context, state.flapping.sides, 'flapping');
  else lift(context);
  state.flapping = { ...state.flapping, changesUs: world.nowUs + flapUs(state) };
  world.schedule(flapUs(state), 'flap', null);
}

/** Heals all cuts. Returns false if there were none. */
export function heal(context: Context): boolean {
  const { state } = context;
  if (state.wall === null && state.links.size === 0 && state.flapping === null) return false;
  state.flapping = null;
  state.links = new Set();
  lift(context);
  return true;
}

export function onPlannedCut(context: Context): void {
  const { state, world } = context;
  if (state.cutDueUs !== world.nowUs) return;
  state.cutDueUs = -1;
  if (state.config.partition.length > 1) cutSides(context, state.config.partition, state.config.kind);
}

export function onPlannedHeal(context: Context): void {
  const { state, world } = context;
  if (state.healDueUs !== world.nowUs) return;
  state.healDueUs = -1;
  heal(context);
}
