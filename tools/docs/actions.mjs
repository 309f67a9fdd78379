/** Describes a diagram's actions from its model's table and the doc comments there. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';

/** The built-in protocols keep no clocks, so their pages leave this out. */
const unlistedInProtocols = ['skew'];

/** By action, the `note` and `example` in the comments of a table's file. */
function commentsIn(file) {
  const source = readFileSync(join(root, 'src/models', file), 'utf8');
  return new Map(
    [...source.matchAll(/^ {2}\/\*\*([^]*?)\*\/\n {2}'?([\w-]+)'?:/gm)].map(([, comment, name]) => {
      const [note, example] = comment.replace(/\s*\n\s*\*?/g, '').split('@example');
      return [name, { note: note.trim(), ...(example && { example: example.trim() }) }];
    }),
  );
}

const shared = commentsIn('kernel/network-table.ts');

/** The shared examples are about `n1` and `n2`, which not every diagram has. */
function onOwnNodes(comment, nodes) {
  if (!comment?.example) return comment;
  return { ...comment, example: comment.example.replace(/\bn(\d)\b/g, (_, number) => nodes[number - 1]) };
}

/** A protocol declares the arguments of its own actions in its definition, and its descriptions are keyed by an example. */
function ownActionsOf({ roles }, described) {
  return Object.entries(described).map(([example, note]) => {
    const [name] = example.split(' ');
    const specs = [...roles.values()].find(({ actions }) => actions.has(name))?.actions.get(name).args ?? {};
    return { name, note, ...(example !== name && { example }), specs };
  });
}

/**
 * Returns `{ name, note, example, specs }` by name.
 *
 * @param nodes - The ids of the nodes with `scenario="none"`.
 */
export function actionsOf({ model, protocol }, nodes, described = {}) {
  const own = commentsIn(`${model.slug}/action-table.ts`);
  const inTable = Object.entries(model.actionTable)
    .filter(([name]) => !protocol || !unlistedInProtocols.includes(name))
    .map(([name, specs]) => ({ name, ...onOwnNodes(shared.get(name), nodes), ...own.get(name), specs }));
  const all = [...(protocol ? ownActionsOf(protocol, described) : []), ...inTable];
  return new Map(all.map((action) => [action.name, action]));
}
