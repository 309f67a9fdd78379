/** The causes that lead a system's status sentence, because its diagnosis does not name them. */
import { replicasFor } from '../../models/system/actions/targets.ts';
import type { SystemState } from '../../models/system/state.ts';
import { idsOf, namesOf } from '../../story/text/faults-in-force.ts';
import { repairWords } from '../../story/text/status.ts';
import type { SystemMoment } from './system.types.ts';
import { aboutClients } from './about-clients.ts';

/** The diagnosis knows only parts, but a zone that has just been crashed as a whole is their common cause. */
function zoneWords({ state, text, readerActions }: SystemMoment): string | undefined {
  const { action, target = '' } = readerActions?.at(-1) ?? {};
  const replicas = action === 'crash' ? replicasFor(state, target, () => 0) : [];
  const isZone = replicas[0]?.zone.toLowerCase() === target.toLowerCase();
  return isZone && replicas.every(({ up }) => !up)
    ? text('fault.now.down', { names: replicas[0]!.zone, count: 1 })
    : undefined;
}

const saySurge = aboutClients(({ node, data }, text, name) =>
  text('system.say.surge', { node: name(node!), factor: Number(data['factor']) }),
);

/** The author's surge, if the system takes it so well that the diagnosis finds nothing. */
function harmlessWords({ text, name, last, settings, readerActions }: SystemMoment): string | undefined {
  const latest = readerActions?.at(-1);
  if (!latest?.isFault) return undefined;

  const surge = last?.('system.surge');
  if (surge?.timeUs !== latest.timeUs || surge.data['factor'] === 1) return undefined;
  return saySurge(surge, text, name, settings);
}

function scaleWords({ state, text, name, readerActions }: SystemMoment): string | undefined {
  const { action, target = '' } = readerActions?.at(-1) ?? {};
  const part = action === 'scale' && state.config.nodes[replicasFor(state, target, () => 0)[0]?.node ?? -1];
  return part ? text('system.scaled', { name: name(part.id), count: part.replicas }) : undefined;
}

/** A crash that the part has repaired by itself leaves nothing for the diagnosis to find. */
function restartWords(moment: SystemMoment): string | undefined {
  const { state, readerActions } = moment;
  const { action, target = '', isFault } = readerActions?.at(-1) ?? {};
  const replicas =
    isFault && action === 'crash' && !/^(?:random|busiest)$/.test(target) ? replicasFor(state, target, () => 0) : [];
  if (replicas.length === 0 || !replicas.every(({ up }) => up)) return undefined;
  return moment.text('fault.now.back', namesOf(moment, partsAmong(state, idsOf(replicas))));
}

/** A part stands for its replicas if all of them are meant. */
function partsAmong({ nodes, config }: SystemState, ids: readonly string[]): string[] {
  const named = ids.map((id) => {
    const at = nodes.findIndex(({ replicas }) => replicas.some((replica) => replica.id === id));
    return nodes[at]?.replicas.every((replica) => ids.includes(replica.id)) ? config.nodes[at]!.id : id;
  });
  return [...new Set(named)];
}

export function causeWords(moment: SystemMoment, found: readonly { readonly key: string }[]): string | undefined {
  const isSteady = found.every(({ key }) => key === 'steady');
  const repair = repairWords(moment, (ids) => partsAmong(moment.state, ids));
  return (
    repair ??
    zoneWords(moment) ??
    scaleWords(moment) ??
    (isSteady ? (restartWords(moment) ?? harmlessWords(moment)) : undefined)
  );
}
