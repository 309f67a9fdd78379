/** The minimum needed for a system's first render. */
import { systemScenarios } from './stories/scenarios.ts';
import { start } from '../../models/system/start.ts';
import type { SystemConfig } from '../../models/system/config.ts';
import type { SystemState } from '../../models/system/state.ts';
import { islandMarks } from '../../scene/flat/islands.ts';
import { linkMarks } from '../../scene/flat/links.ts';
import { nodeMarks } from '../../scene/flat/nodes.ts';
import { paintMarks } from '../../scene/flat/paint.ts';
import { solidMarks } from '../../scene/flat/solids.ts';
import type { Adjustment, FirstPictureOf, SettingValues } from '../../story/concept.ts';
import { firstWords } from '../../languages/en/system.ts';
import { children } from './children.ts';
import { isDrawn, isOwnSystem, settings, systemOf } from './description.ts';
import { sizing } from './drawing/sizing.ts';
import { impliedPicture, pictures } from './pictures/index.ts';
import type { SystemMoment, Id } from './system.types.ts';
import { isFounded } from './metrics.ts';
import { intro } from './stories/intro.ts';

/** A scenario does not apply to the author's own system, although the author can adjust a scenario's parts. */
const reconcile = (values: SettingValues): readonly Adjustment<Id, 'scenario'>[] =>
  values['scenario'] !== 'none' &&
  values['scenario'] !== 'intro' &&
  (values['flow'] !== '' || isDrawn(values) || (values['parts'] !== '' && values['scenario'] === 'default'))
    ? [{ name: 'scenario', used: 'none', reason: 'system.error.default-system-only' }]
    : [];

/** The number of parts, and the offered load. */
function subtitle({ state, text, settings }: Pick<SystemMoment, 'state' | 'text' | 'settings'>): string {
  if (!isFounded({ state, settings }, 'rate')) return text('system.subtitle-assumed');
  const { nodes } = state.config;
  const sum = (of: 'rate' | 'users'): number =>
    nodes.reduce(
      (total, node, at) => total + (of === 'rate' ? Number : Math.round)(node[of] * state.nodes[at]!.surge),
      0,
    );
  const parts = nodes.length;
  const users = sum('users');
  // A story can still send single requests, which "0 requests/s" would deny.
  if (users === 0 && sum('rate') === 0) return '';
  return users > 0
    ? text('system.subtitle-users', { parts, users })
    : text('system.subtitle', { parts, rate: Math.round(sum('rate') * 10) / 10 });
}

export const firstPicture: FirstPictureOf<SystemConfig, SystemState, { settings: typeof settings; id: Id }> = {
  slug: 'system',
  pace: 1000,
  model: { create: start },
  settings,
  children,
  titles(values, text) {
    const { title, accTitle, accDescr } = systemOf(values).source.chart ?? {};
    const example = !isFounded({ settings: values }, 'outcome') && text('system.example');
    return { heading: title ?? accTitle, name: accTitle, description: [accDescr, example].filter(Boolean).join(' ') };
  },
  configure: (values) => systemOf(values).config,
  reconcile,
  scenarios: new Map([...systemScenarios, ['intro', intro]]),
  // Of the bare tag. The parts of another system have the names that its author gives them.
  usualFaults: ['crash redis', 'slow postgres factor=10', 'crash postgres then recover'],
  // An outage that the author has not asked for would misrepresent their architecture.
  implied: (values, isWritten): SettingValues =>
    isWritten('scenario') || !isOwnSystem({ ...values, scenario: 'intro' }) ? {} : { fault: 'none' },
  pictures,
  impliedPicture,
  layers: ['workers', 'rates', 'traced', 'tickets', 'numbers', 'bounces', 'patience', 'relief', 'cause'],
  optionalLayers: ['replica-reads'],
  marks: [islandMarks, nodeMarks, linkMarks, solidMarks, paintMarks],
  subtitle,
  nodes: ({ config }) => config.nodes.map(({ id }) => id),
  defaultName: (id, _text, state) => state?.config.nodes.find((node) => node.id === id)?.label ?? id,
  givenBody: (moment, id) => systemOf(moment.settings).source.nodes.get(id)?.body,
  forSystem: {
    sizing,
    zones: ({ config }) => [...new Set(config.nodes.flatMap(({ zones }) => zones))],
    writtenName: (id, { config }) => config.nodes.find((node) => node.id === id)?.name,
    replicaOf(id, { nodes, config }) {
      const [, part, number] = /^(\w+)-(\d+)$/.exec(id) ?? [];
      const at = config.nodes.findIndex((node) => node.id === part);
      if (at < 0) return undefined;
      const { length } = nodes[at]!.replicas;
      return Number(number) > length ? undefined : length > 1 ? [part!, Number(number)] : [part!];
    },
    wordIds: (values) => [...systemOf(values).source.nodes.keys()],
  },
  strings: firstWords,
};
