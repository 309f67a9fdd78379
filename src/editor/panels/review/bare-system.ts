import { partsIn } from '../../../elements/system/children.ts';
import { isOwnSystem, overlaid, systemOf } from '../../../elements/system/description.ts';
import type { Story } from '../../../story/story.ts';

/** A system as the review measures it: without its scenario, actions, captions and steps. */
export interface BareSystem {
  /** For a `<ds-system>` without children. */
  readonly attributes: readonly (readonly [name: string, value: string])[];
  /** A `<ds-node>` can name a part by its label. */
  readonly labels: ReadonlyMap<string, string | undefined>;
}

export function bareSystem({ recipe: { settings, scenario, seed } }: Story): BareSystem {
  const { flow, parts, overrides, names, bodies, view, theme, picture } = settings;
  const builtIn = isOwnSystem(settings)
    ? undefined
    : overlaid(scenario === 'intro' ? 'default' : scenario, partsIn(String(parts)));
  const system = builtIn ? { flow: builtIn.flow, parts: JSON.stringify(builtIn.said) } : { flow, parts };
  // Any other picture may leave out the part that crashes.
  const looks = { names, bodies, view, theme, picture: picture === 'calls' ? picture : '' };
  const attributes = Object.entries({ ...system, ...looks, overrides, seed, scenario: 'none' });
  return {
    attributes: attributes.flatMap(([name, value]) => (value ? [[name, String(value)] as const] : [])),
    labels: new Map([...systemOf(settings).source.nodes.values()].map(({ name, label }) => [name, label])),
  };
}
