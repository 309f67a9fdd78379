/** Chooses the bodies that stand for a part's replicas, and the state that each one shows. */
import { memoized } from '../../../models/kernel/memoized.ts';
import type { NodeConfig, SystemConfig } from '../../../models/system/config.ts';
import { isOverloaded, hotReplica } from '../../../models/system/measures/rates.ts';
import { isSharded } from '../../../models/system/fleet/shards.ts';
import { isFrozen, isStarting, replicasOf } from '../../../models/system/requests/reach.ts';
import type { Replica } from '../../../models/system/state.ts';
import { isKindGuessed } from '../../../models/system/verdicts/traffic.ts';
import { bodyOf as measured } from '../../../scene/bodies/body.ts';
import type { BodyName } from '../../../scene/bodies/body.ts';
import type { NodeMark, Role } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { bodyOf } from '../../../story/picture/bodies.ts';
import { shows } from '../../../story/picture/layers.ts';
import { systemOf } from '../description.ts';
import type { Design } from './design.ts';
import { BODY } from './footprints.ts';
import type { Part } from './inputs.ts';
import type { SystemMoment } from '../system.types.ts';

type Replicas = readonly Replica[];

/** One body, and the replicas that it stands for. */
export interface Unit extends Pick<NodeMark, 'x' | 'z' | 'role' | 'strain' | 'amount' | 'carries'> {
  readonly body: BodyName;
  readonly replicas: Replicas;
  readonly scale: number;
  readonly isLagging: boolean;
}

const balancer = /balanc|haproxy|负载均衡|(?:^|[^a-z])[aegn]?lb(?![a-z])/i;
const proxy = /gateway|ingress|proxy|firewall|网关|(?:^|[^a-z])(?:caddy|envoy|kong|nginx|traefik|waf)(?![a-z])/i;

export const roleOfKind = ({ kind }: Pick<NodeConfig, 'kind'>): Role => (kind === 'clients' ? 'client' : kind);

/** A service's name, and a database's replication links, tell more than its kind. */
const rolesOf = memoized((config: SystemConfig): readonly Role[] => {
  const roles = config.nodes.map((node): Role => {
    if (node.kind !== 'service') return roleOfKind(node);
    return balancer.test(node.label) ? 'balancer' : proxy.test(node.label) ? 'sidecar' : 'service';
  });
  for (const { kind, from, to } of config.links) {
    if (kind !== 'replication' || [from, to].some((at) => config.nodes[at]!.kind !== 'database')) continue;
    if (roles[from] === 'database') roles[from] = 'primary';
    roles[to] = 'replica';
  }
  return roles;
});

/** From the best to the worst. */
const conditions = ['well', 'slow', 'down', 'frozen', 'crashed'] as const;

function conditionOf(replica: Replica): (typeof conditions)[number] {
  if (isStarting(replica)) return 'down';
  if (!replica.up) return 'crashed';
  return isFrozen(replica) ? 'frozen' : replica.life?.isEjected ? 'down' : replica.slow > 1 ? 'slow' : 'well';
}

export const isTroubled = ({ replicas }: Unit): boolean => replicas.some((each) => conditionOf(each) !== 'well');

/** Distributes replicas evenly over groups, in order. */
const spread = (replicas: Replicas, count: number): readonly Replicas[] =>
  Array.from({ length: Math.min(count, replicas.length) }, (_, group) =>
    replicas.filter((_each, at) => Math.floor((at * Math.min(count, replicas.length)) / replicas.length) === group),
  );

/**
 * If there are more replicas than bodies, each body stands for several. Those in trouble get their own bodies, in
 * proportion to their number but at least one, so that they stay visible.
 */
function groupsOf(replicas: Replicas, count: number): readonly Replicas[] {
  const rank = (replica: Replica): number => conditions.indexOf(conditionOf(replica));
  const best = Math.min(...replicas.map(rank));
  const well = replicas.filter((replica) => rank(replica) === best);
  if (replicas.length <= count || well.length === replicas.length) return spread(replicas, count);
  const own = Math.max(1, Math.min(count - 1, Math.round((count * well.length) / replicas.length)));
  const others = replicas.filter((replica) => rank(replica) > best).sort((a, b) => rank(b) - rank(a));
  return [...spread(well, own), ...spread(others, Math.max(1, count - own))];
}

/** Where a part with room for one body puts two, because its replicas differ. */
const pair = { size: 0.72, feet: [-1, 1].map((side) => ({ x: 0.36 * side, z: 0.12 * side })) };

/** How full a part looks. A queue's belt has one envelope while messages pass, and one more each time that they double. */
function amountOf({ config, read }: Part): number | undefined {
  if (read.fill !== null) return Math.ceil(4 * read.fill) / 4;
  const inside = Math.max(read.inside, read.arrivedPerSecond ? 1 : 0);
  return config.kind === 'queue' ? Math.min(1, Math.ceil(Math.log2(1 + inside)) / 4) : undefined;
}

/** The body for the replicas of a role, which is the author's if there is one, and its scale. */
function shapeOf(moment: SystemMoment, part: Part, role: Role, isAlone: boolean) {
  const { config, place } = part;
  const isOfTwo = moment.state.config.nodes.length === 2;
  const chosen = bodyOf(moment, config.id, role) ?? bodyOf(moment, config.id, roleOfKind(config));
  // A source that is only guessed may be a document or a first step, so it is not drawn as a phone.
  const isGuess = role === 'client' && isKindGuessed(systemOf(moment.settings).source.nodes.get(config.id));
  const standard = role === 'sidecar' ? 'gate' : isGuess ? 'record' : ROLES[role].form;
  // A body that stands alone may spread into the margin.
  const room = chosen && isAlone && place.form.size > 1 ? 1.25 : 1;
  // Those who gave up stand beside a person, at the same size.
  const most = chosen === 'person' && isOfTwo ? 0.95 : 1.12;
  const { width, depth, height } = measured(chosen ?? standard);
  const fit = Math.min(most, (room * BODY.width) / width, (room * BODY.depth) / depth, BODY.height / height);
  return { body: chosen ?? standard, fit, amount: chosen ? undefined : amountOf(part) };
}

export function unitsOf(moment: SystemMoment, { errorRate }: Design, part: Part): readonly Unit[] {
  const { state, nowUs } = moment;
  const { at, config, node, place } = part;
  const all = replicasOf(state, at);
  // Shards do not replicate each other.
  const isCopied = config.kind === 'database' && all.length > 1 && !isSharded(config);
  const primary = all.find(({ up }) => up);
  const hasLag = isCopied && config.lagUs > 0;
  const byZone = (a: Replica, b: Replica): number => config.zones.indexOf(a.zone) - config.zones.indexOf(b.zone);
  const sorted = config.zones.length > 1 ? [...all].sort(byZone) : all;
  // Grouping goes by condition, which would make a zone change places when it fails.
  const isSplit = hasLag || (moment.commands ?? []).some(({ target }) => all.some(({ id }) => id === target));
  const groups = [...groupsOf(sorted, Math.max(isSplit ? 2 : 1, place.form.feet.length))].sort((a, b) =>
    byZone(a[0]!, b[0]!),
  );
  const isOver = node.isOver || isOverloaded(state, at, nowUs);
  const hot = isOver && !node.isOver ? hotReplica(state, at, nowUs) : undefined;
  const usual = rolesOf(state.config)[at]!;
  const { form } = place;
  const isPair = groups.length > form.feet.length;
  const isFlaky = config.errors > 0 && errorRate !== undefined && shows(moment, 'faults');
  return (groups.length > 0 ? groups : [[]]).map((replicas, n): Unit => {
    const [foot, aside] = isPair ? [form.feet[0]!, pair.feet[n]!] : [form.feet[n]!, { x: 0, z: 0 }];
    const condition = replicas[0] && config.kind !== 'clients' ? conditionOf(replicas[0]) : 'well';
    const own = !isCopied || groups.length === 1 ? usual : replicas.includes(primary!) ? 'primary' : 'replica';
    const role = condition === 'well' || condition === 'slow' ? own : condition;
    const { body, fit, amount } = shapeOf(moment, part, own, groups.length === 1);
    const isBurning = role === own && isOver && (!hot || replicas.includes(hot));
    const strain = condition === 'slow' ? 'slow' : isBurning ? 'overloaded' : undefined;
    return {
      replicas,
      role,
      body,
      x: place.x + foot.x + aside.x,
      z: place.z + foot.z + aside.z,
      scale: (fit * form.size * (isPair ? pair.size : 1)) / ROLES[role].size,
      strain,
      ...(isFlaky && role === own && !strain && { carries: { body: 'alert', role: 'fail' } }),
      amount,
      isLagging: hasLag && role === 'replica',
    };
  });
}
