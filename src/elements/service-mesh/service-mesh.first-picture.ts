/** The minimum needed for the mesh's first render. */
import { callTreeText, readCallTree } from '../../models/kernel/call-tree.ts';
import { parseList, pieces } from '../../models/kernel/grammar.ts';
import {
  faultAbortOf,
  faultDelayOf,
  matchOf,
  serviceMeshConfig,
  shareOf,
  splitOf,
  weightOf,
} from '../../models/service-mesh/config.ts';
import { serviceMeshScenarios } from './stories/scenarios.ts';
import { startMesh } from '../../models/service-mesh/start.ts';
import type { ServiceMeshState } from '../../models/service-mesh/state.ts';
import type { ServiceMeshConfig } from '../../models/service-mesh/config.ts';
import { hostName } from '../../models/service-mesh/views.ts';
import { linkMarks } from '../../scene/flat/links.ts';
import { nodeMarks } from '../../scene/flat/nodes.ts';
import { paintMarks } from '../../scene/flat/paint.ts';
import { solidMarks } from '../../scene/flat/solids.ts';
import type { Adjustment, FirstPictureOf, ValuesOf } from '../../story/concept.ts';
import { settings as own } from '../../models/service-mesh/settings.ts';
import { firstWords } from '../../languages/en/service-mesh.ts';
import { impliedPicture, pictures } from './pictures/index.ts';
import { implied, intro, subjects } from './stories/subjects.ts';
import { subtitle } from './service-mesh.subtitle.ts';
import type { Id } from './service-mesh.types.ts';

/** Matches the share at the end of a fault, such as `@10%`. */
const faultShare = /@([\d.]+)(%?)\s*$/;
const isOver = (text: string): boolean => {
  const [, digits, percent] = faultShare.exec(text) ?? [];
  return Number(digits) > (percent ? 100 : 1);
};
const capped = (text: string): string => text.replace(faultShare, '@100%');

/** Replaces invalid values, and caps shares at 100%. */
function reconcile(settings: ValuesOf<typeof own>): readonly Adjustment<Id, keyof typeof own>[] {
  const text = (name: keyof typeof own): string => String(settings[name]);
  const split = splitOf(text('split'));
  const found: Adjustment<Id, keyof typeof own>[] = [];
  const use = (name: keyof typeof own, used: string, reason: Id, values?: Adjustment['values']): void => {
    found.push({ name, used, reason, ...(values && { values }) });
  };
  const most = own.services.items;
  const tree = readCallTree(text('services'), most);
  if (((tree?.names ?? parseList(text('services')).value)?.length ?? 0) < 2)
    use('services', own.services.fallback, 'service-mesh.error.too-few-services');
  else if (tree?.problem)
    use('services', callTreeText(tree), `service-mesh.error.calls-${tree.problem.code}`, {
      name: tree.problem.name,
      most,
    });
  if (text('retryBudget') !== 'none' && shareOf(text('retryBudget')) === null)
    use('retryBudget', own.retryBudget.fallback, 'service-mesh.error.invalid-budget');
  if (pieces(text('split')).some((part) => weightOf(part) === null))
    use(
      'split',
      split.map(({ version, weight }) => `${version}:${weight}`).join(', '),
      'service-mesh.error.invalid-split',
    );
  if (text('match') !== '' && matchOf(text('match'), split) === null)
    use('match', '', 'service-mesh.error.invalid-match');
  for (const [name, read, example] of [
    ['faultDelay', faultDelayOf, '400ms@10%'],
    ['faultAbort', faultAbortOf, '503@10%'],
  ] as const) {
    if (text(name) === '') continue;
    if (read(text(name)) === null) use(name, '', 'service-mesh.error.example', { example });
    else if (isOver(text(name))) use(name, capped(text(name)), 'service-mesh.error.share-too-large');
  }
  return found;
}

export const firstPicture: FirstPictureOf<ServiceMeshConfig, ServiceMeshState, { settings: typeof own; id: Id }> = {
  slug: 'service-mesh',
  pace: 100,
  model: { create: startMesh },
  settings: own,
  configure: serviceMeshConfig,
  reconcile,
  scenarios: serviceMeshScenarios,
  subjects,
  usualFaults: ['crash h2', 'fail h2', 'slow h2 factor=10', 'crash control-plane'],
  intro,
  implied,
  pictures,
  impliedPicture,
  layers: ['control-plane', 'versions', 'weights', 'locks', 'results', 'calls'],
  optionalLayers: ['host-names', 'policies', 'outcomes', 'call-counts', 'outsider'],
  marks: [nodeMarks, solidMarks, paintMarks, linkMarks],
  subtitle,
  nodes: (state) => [...state.hosts.keys(), ...(state.config.mode === 'ambient' ? state.proxies.keys() : []), 'p1'],
  defaultName: (id, text) =>
    id === 'p1'
      ? text('role.control-plane')
      : id === 'w1'
        ? text('service-mesh.waypoint')
        : id === 'o1'
          ? text('service-mesh.outsider')
          : id.startsWith('z')
            ? `ztunnel ${id.slice(1)}`
            : id.toUpperCase(),
  givenName: (state, id, _, word) => (state.hosts.has(id) ? hostName(state, state.hosts.get(id)!, word) : null),
  strings: firstWords,
};
