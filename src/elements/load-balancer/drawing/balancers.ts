/** Draws the clients, the balancers and the label of their algorithm. */
import { pinsConnections } from '../../../models/load-balancer/state.ts';
import type { LoadBalancerState } from '../../../models/load-balancer/state.ts';
import { isInRotation, waitingAt } from '../../../models/load-balancer/views.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { scaleAs } from '../../../scene/roles.ts';
import { latest } from '../../../story/picture/answers.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { BalancingMoment } from '../load-balancer.types.ts';
import { bendOf, inletOf, placeOf } from './layout.ts';
import type { Layout } from './layout.ts';
import type { PoolLayout } from './pool-layouts.ts';

export function drawClients(
  { state, name, text, selected }: BalancingMoment,
  layout: Layout,
  picture: PictureBuilder,
): void {
  for (const { id, address } of state.clients.values())
    picture.node({
      id,
      role: 'client',
      ...placeOf(layout, id),
      inlay: name(id),
      caption: '',
      spoken: text('load-balancer.spoken-client', { address }),
      scale: layout.clientScale,
      ...(selected === id && { selected: true }),
    });
}

/** The direction of the link to the backend that a balancer chose last, in turns clockwise from the back. */
function headingOf(moment: BalancingMoment, layout: Layout, id: string): number {
  const backend = latest(moment, ['lb.pick', 'lb.retry'], ({ node }) => node === id)?.peer;
  if (!backend || !layout.places.has(backend)) return 0.25;
  const from = placeOf(layout, id);
  const to = bendOf(layout, backend) ?? inletOf(layout, backend);
  return Math.atan2(to.x - from.x, from.z - to.z) / (2 * Math.PI);
}

export function drawBalancers(moment: BalancingMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, name, text, selected } = moment;
  for (const { id, up, frozen, open } of state.balancers.values()) {
    const role = !up ? 'crashed' : frozen ? 'frozen' : 'balancer';
    const word = text(`role.${role}`);
    const caption = (layout.balancerCaption === 'none' && up) || name(id).startsWith(word) ? '' : word;
    // A list of names starts at the balancer, so its name may sound like that of a backend.
    const hasBadge = caption && role === 'balancer' && layout.isOverview && moment.settings['names'];
    picture.node({
      id,
      role,
      body: 'turntable',
      scale: scaleAs('balancer', role) * layout.balancerScale,
      amount: headingOf(moment, layout, id),
      ...placeOf(layout, id),
      inlay: name(id),
      ...(hasBadge ? { caption: '', badge: caption } : { caption }),
      needsCaption: !!hasBadge || layout.balancerCaption === 'needed',
      spoken: text('load-balancer.spoken-balancer', { open: open.size }),
      ...(selected === id && { selected: true }),
    });
  }
}

/** What the balancer does, if a short sentence is the whole truth: it is running, and only one rule decides. */
export function ruleOf(state: LoadBalancerState) {
  const { sticky, routes, slowStartUs, weights } = state.config;
  const backends = [...state.backends.values()];
  const [balancer, ...others] = state.balancers.values();
  if (!balancer?.up || balancer.frozen || others.length > 0 || backends.length < 2) return undefined;
  if (pinsConnections(state.config)) return 'per-connection';
  if (sticky || routes.length > 0 || slowStartUs > 0 || new Set(weights).size > 1) return undefined;
  if (!backends.every((backend) => isInRotation(state, backend))) return undefined;
  if (state.algorithm === 'least-connections') return 'least-busy';
  if (state.algorithm !== 'round-robin') return undefined;
  const lines = backends.map(waitingAt);
  return Math.max(...lines) - Math.min(...lines) > 1 ? 'regardless' : 'in-turn';
}

/** Whether the balancer's layer lets it use the paths of requests. */
export function layerRuleOf({ config: { layer, routes } }: LoadBalancerState) {
  if (layer === 4) return 'layer-4';
  return routes.length > 0 ? 'layer-7' : undefined;
}

/** Names the algorithm above the balancers, or states its rule. Beside reading steps there is no subtitle to name it. */
export function drawAlgorithm(
  moment: BalancingMoment,
  layout: PoolLayout,
  picture: PictureBuilder,
  rule?: ReturnType<typeof ruleOf | typeof layerRuleOf>,
): void {
  const { state, text } = moment;
  // Tallies come with a subtitle and a caption that say it.
  if (!shows(moment, 'algorithm') || layout.tally) return;
  const node = [...state.balancers.keys()][0]!;
  const at = placeOf(layout, node);
  const place =
    state.balancers.size > 1
      ? // It describes them all, so it may be as near to one as to another.
        ({ at: { ...at, y: 0.9, z: at.z - 0.5 }, side: 'above' } as const)
      : layout.table
        ? // It heads the balancer's column, where no link passes.
          ({ at: { x: at.x, y: 0, z: 1.3 - layout.plate.depth / 2 }, side: 'centre' } as const)
        : ({ node, at: { ...at, y: 0.6 }, side: 'above' } as const);
  picture.label({
    id: `${node}/algorithm`,
    ...place,
    text: text(rule ? `load-balancer.rule.${rule}` : `load-balancer.by.${state.algorithm}`),
    role: 'balancer',
    priority: rule ? 'note' : 'detail',
    ground: layout.table ? 'plain' : 'pill',
    strong: true,
  });
}
