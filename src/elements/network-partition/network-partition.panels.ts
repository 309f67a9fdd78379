/** The network's cards and table, and a loader for the inspector. */
import { relationOf } from '../../models/network-partition/clock.ts';
import { readouts } from '../../models/network-partition/readouts.ts';
import type { PartitionState } from '../../models/network-partition/state.ts';
import type { VersionTile } from '../../models/network-partition/views.ts';
import { nodeView, tilesOf } from '../../models/network-partition/views.ts';
import type { Card, Table } from '../../story/concept.ts';
import { formatNumber } from '../../story/text/format.ts';
import { keyName, valueName } from '../../story/text/node-names.ts';
import { clockWords } from './drawing/clock-text.ts';
import { sideName } from './drawing/cracks.ts';
import { roleIdOf, roleOf } from './drawing/nodes.ts';
import { readoutFacts, usualFacts } from './network-partition.words.ts';
import { keyShown } from './drawing/tiles.ts';
import type { PartitionMoment } from './network-partition.types.ts';

export { captions } from './stories/conditions.ts';
export { mainSettings } from './network-partition.main-settings.ts';

/** The distinct versions of a key on the nodes that are up. The picture shows no others. */
function versionsAnywhere(state: PartitionState, key: string): readonly VersionTile[] {
  const all = new Map<string, VersionTile>();
  for (const node of state.nodes.values())
    for (const tile of node.up ? tilesOf(node) : [])
      if (tile.key === key && tile.timestamp !== null) all.set(tile.id, tile);
  return [...all.values()];
}

/** Compares the vector clocks of two versions. */
function clockCard({ state, text, name }: PartitionMoment): readonly Card[] {
  const key = state.config.policy === 'fencing-token' ? null : keyShown(state);
  const [a, b] = key === null ? [] : versionsAnywhere(state, key).slice(-2);
  if (a === undefined || b === undefined) return [];
  const relation = relationOf(a.clock, b.clock);
  return [
    {
      kind: 'text',
      title: text('network-partition.clocks', { key: keyName(name, key ?? '') }),
      strong: text(`network-partition.relation.${relation}`),
      rest: text('network-partition.two-clocks', {
        a: valueName(name, a.value),
        b: valueName(name, b.value),
        first: clockWords(a.clockText, name),
        second: clockWords(b.clockText, name),
      }),
    },
  ];
}

export function cards(moment: PartitionMoment): readonly Card[] {
  const { state, text } = moment;
  const { sides } = readouts(state);
  const clocks = clockCard(moment);
  const most = Math.max(4, ...sides.map(({ accepted, refused }) => accepted + refused));
  const costs: Card = {
    kind: 'facts',
    facts: [
      readoutFacts.lostUpdates(moment),
      {
        label: text('network-partition.without'),
        value: sides.map(({ withoutService }) => formatNumber(withoutService / 1000, text.tag, 1)).join('\u00a0/ '),
        note: text('network-partition.seconds'),
      },
    ],
  };
  return [
    { kind: 'facts', facts: usualFacts(moment).slice(0, 2) },
    ...clocks,
    {
      kind: 'bars',
      title: text('network-partition.accepted'),
      note: text('network-partition.refused-note'),
      rows: sides.map(({ accepted, refused }, at) => ({
        label: text('network-partition.side', { side: sideName(at) }),
        role: at === 0 ? ('version-a' as const) : ('version-b' as const),
        share: accepted / most,
        value: `${accepted} / ${refused}`,
      })),
    },
    // There is no room for both this card and the clock card.
    ...(clocks.length > 0 ? [] : [costs]),
  ];
}

export function table(moment: PartitionMoment): Table {
  const { state, text, name, nowUs } = moment;
  return {
    caption: text('network-partition.table'),
    columns: (['node', 'side', 'state', 'epoch', 'suspects', 'holds', 'clock'] as const).map((column) =>
      text(`network-partition.column.${column}`),
    ),
    rows: [...state.nodes.values()].map((node) => {
      const view = nodeView(state, node, nowUs);
      return [
        name(node.id),
        view.side < 0 ? '–' : sideName(view.side),
        view.fencedBy !== null ? text('network-partition.fenced') : text(roleIdOf(roleOf(node))),
        view.epoch === 0 ? '–' : text('{epoch}', { epoch: view.epoch }),
        view.suspects.map(name).join(text.comma) || '–',
        view.tiles.map(({ key, value }) => `${keyName(name, key)}=${valueName(name, value)}`).join(text.comma) || '–',
        text('network-partition.ms', { ms: Math.round(view.clockError) }),
      ];
    }),
  };
}

export const inspector = () => import('./network-partition.inspector.ts');
