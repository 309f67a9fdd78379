/** Mistakes in a diagram that must not compile. The type check fails if one of them does. Nothing here runs. */
import type { concept } from '../src/elements/load-balancer/load-balancer.concept.ts';
import type { BalancingMoment } from '../src/elements/load-balancer/load-balancer.types.ts';
import { notesOf, scenariosByName } from '../src/models/kernel/scenario.ts';
import type { Moment } from '../src/story/concept.ts';
import { setting } from '../src/story/settings/settings.ts';
import type { HasSettings, SettingProperties } from '../src/story/settings/settings.ts';
import { unitsOf } from '../src/story/text/measures.ts';

type Own = typeof concept;

export function strings({ text }: BalancingMoment, shared: Moment<unknown>): void {
  text('load-balancer.idle');
  // @ts-expect-error An id without an English string.
  text('load-balancer.stedy');
  // @ts-expect-error The id of another diagram, whose strings may not have loaded.
  text('raft-cluster.title');
  // @ts-expect-error The same in the code that diagrams share.
  shared.text('ui.plya');
}

const captioned = <Name extends string>(name: Name) =>
  scenariosByName({ default: { actions: [], stillMs: 0, notes: [notesOf('load-balancer')(0, 1, name)] } });

export const scenarios: Own['scenarios'][] = [
  captioned('failing'),
  // @ts-expect-error A caption without an English string.
  captioned('faling'),
];

export const unchecked: Own['facts'][] = [
  (_moment: BalancingMoment) => [],
  // @ts-expect-error A function that could use any id.
  (_moment: Moment<BalancingMoment['state']>) => [],
];

export const actions: Own['actions'] = [
  { action: 'drain', label: 'load-balancer.drain', needs: 'node', sides: (state) => [...state.backends.keys()] },
  // @ts-expect-error An action that the model does not have.
  { action: 'drian', label: 'load-balancer.drain', needs: 'node' },
  // @ts-expect-error A member that the state does not have.
  { action: 'drain', label: 'load-balancer.drain', needs: 'node', sides: (state) => state.servers },
  // @ts-expect-error A button takes no input.
  { action: 'drain', appears: 'bar', needs: 'node', verb: { label: 'load-balancer.drain' } },
];

const units = unitsOf<() => { open: number; lag: Record<string, { ms: number; entries: number }> | null }>();
units({ open: 'count', 'lag.<replica>.ms': 'ms', 'lag.<replica>.entries': 'count' });
// @ts-expect-error A readout without a unit.
units({ 'lag.<replica>.ms': 'ms', 'lag.<replica>.entries': 'count' });
// @ts-expect-error A nested readout without a unit.
units({ open: 'count', 'lag.<replica>.ms': 'ms' });
// @ts-expect-error A unit without its readout.
units({ open: 'count', 'lag.<replica>.ms': 'ms', 'lag.<replica>.entries': 'count', closed: 'count' });

const own = { servers: { kind: 'integer', fallback: 1, change: 'live' } } as const;
declare const Element: new () => HasSettings;

export class Complete extends Element implements SettingProperties<typeof own> {
  @setting(own) servers!: number;
}

// @ts-expect-error A setting without its property.
export class Incomplete extends Element implements SettingProperties<typeof own> {
  // @ts-expect-error A property without its setting.
  @setting(own) server!: number;
}

// @ts-expect-error A setting that the diagram does not have.
export const setTo = ({ settings }: BalancingMoment): unknown => settings['backend'];
