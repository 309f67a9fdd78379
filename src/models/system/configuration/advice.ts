/** English messages for configuration problems. Each explains the fix or the fallback used. */
import type { ProblemCode, Problem } from './problems.ts';

/** The message id of each is `system.config.<code>`. */
export const cures = {
  parts: 'A system can have at most {most} parts. This one and later ones are ignored.',
  links: 'A system can have at most {most} links. This one and later ones are ignored.',
  cycle: 'This call creates a cycle. It is drawn, but carries no requests.',
  clients: 'Clients cannot receive requests. This call is drawn, but carries no requests.',
  unconnected: 'This part is not connected. Write > between caller and callee.',
  'unknown-attribute': 'Unknown attribute {attribute}.',
  'wrong-kind': '{attribute} only applies to {kinds}.',
  misplaced: '{attribute} must be set on {tag}.',
  'rate-with-users': 'rate has no effect when users is set.',
  zones: 'There are more zones than replicas, so {zone} has none. Write replicas="{count}".',
  'missing-attribute': '{attribute} has no effect without {required}. Add that attribute.',
  defeated: '{attribute} has no effect together with {other}. Remove one of them.',
  'clients-never-start': 'Clients have no start-up. Use calls instead of needs, or set kind="service".',
  value: '{attribute} must be {allowed}. Using {used}.',
  override: 'Write part.attribute=value or caller>callee.attribute=value, with ; between items.',
  'unknown-part': 'There is no part {name}.',
  uncalled: '{from} does not call {to}. Add it to the calls attribute.',
  reversed: '{to} calls {from}, not the other way round. Swap from and to.',
  'not-a-target':
    '{from} has no arrow to {name}, so needs and sometimes are ignored. Draw or turn that arrow, or choose from: {targets}.',
  'listed-twice': '{name} is listed twice, so needs and sometimes are ignored. Keep it in one of them.',
} as const satisfies Readonly<Record<ProblemCode, string>>;

export const problemMessage = ({ code, values = {} }: Problem): string =>
  cures[code].replace(/\{(\w+)\}/g, (place, name: string) => String(values[name] ?? place));
