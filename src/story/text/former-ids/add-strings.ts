/** The public `addStrings`. It is separate from the elements so that only its callers download the old keys. */
import { addStrings as addById } from '../strings.ts';
import type { Strings } from '../strings.ts';
import { elementKeys } from './element-keys.ts';
import { sharedKeys } from './shared-keys.ts';

/** A figure's caption names a node by its id. These captions used to name it by its role. */
const roles: readonly (readonly [ids: RegExp, nodes: Strings])[] = [
  [/^cap-theorem\.note\.misses-write$/, { replica: 'n1' }],
  [/^message-queue\.note\.(drains|offset|work-first|uncommitted|together|saved-once)$/, { consumer: 'g1-1' }],
  [/^load-balancer\.note\.(slow-turns|unnoticed)$/, { server: 'b2' }],
  [/^load-balancer\.note\.one-more$/, { server: 'b3' }],
  [/^checkout\.note\./, { shop: 'n1', bank: 'n2', stock: 'n3' }],
];

function withNodeIds(id: string, text: string): string {
  const nodes = roles.find(([ids]) => ids.test(id))?.[1] ?? {};
  return Object.entries(nodes).reduce((result, [role, node]) => result.replaceAll(`{${role}}`, `{${node}}`), text);
}

/**
 * Adds or overrides the strings of a language.
 *
 * @param language - A BCP 47 tag. `de` also covers `de-AT`, and `zh-Hans` covers `zh-CN`.
 * @param strings - Text by id. Legacy English-sentence keys are also accepted; an id takes precedence.
 */
export function addStrings(language: string, strings: Strings): void {
  const aliases: readonly (readonly [id: string, key: string])[] = [
    ['system.syntax.direction', 'After the first word comes LR, RL, TB or BT, then a new line.'],
    // These captions used to serve the author's own system too.
    ...['all-up', 'crash-all', 'crash-some', 'crash-none', 'crash-unknown', 'back'].map(
      (key) => [`system.note.simulated-${key}`, `system.note.${key}`] as const,
    ),
    ...Object.entries({ ...sharedKeys, ...elementKeys }),
  ];
  const migrated = aliases.flatMap(([id, key]) => (Object.hasOwn(strings, key) ? [[id, strings[key]!] as const] : []));
  const current = Object.entries(strings).map(([id, text]) => [id, withNodeIds(id, text)] as const);
  addById(language, Object.fromEntries([...migrated, ...current]));
}
