import { partsIn } from '../../../elements/system/children.ts';
import { isOwnSystem, overlaid, systemOf } from '../../../elements/system/description.ts';
import type { Story } from '../../../story/story.ts';

/** A system as the review measures it: without its scenario, actions, captions and steps. */
export interface BareSystem {
  /** For a `<ds-system>` without children. */
  readonly attributes: readonly (readonly [name: string, value: string])[];
  /** It is the one that a tag without any description shows. */
  readonly isSample: boolean;
  /** A `<ds-node>` can name a part by its label. */
  readonly labels: ReadonlyMap<string, string | undefined>;
}

export function bareSystem({ recipe: { settings, scenario, seed } }: Story): BareSystem {
  const { flow, parts, overrides, names, bodies, view, theme, picture } = settings;
  const origin = isOwnSystem(settings) ? undefined : scenario === 'intro' ? 'default' : scenario;
  const builtIn = origin && overlaid(origin, partsIn(String(parts)));
  const system = builtIn ? { flow: builtIn.flow, parts: JSON.stringify(builtIn.said) } : { flow, parts };
  // Any other picture may leave out the part that crashes.
  const looks = { names, bodies, view, theme, picture: picture === 'calls' ? picture : '' };
  const attributes = Object.entries({ ...system, ...looks, overrides, seed, scenario: 'none' });
  return {
    attributes: attributes.flatMap(([name, value]) => (value ? [[name, String(value)] as const] : [])),
    isSample: origin === 'default',
    labels: new Map([...systemOf(settings).source.nodes.values()].map(({ name, label }) => [name, label])),
  };
}
