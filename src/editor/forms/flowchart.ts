/** Changes a node's label in the text of a flowchart. */
import { fieldsOf } from '../../models/system/reading/children.ts';
import { readVertex } from '../../models/system/reading/flowchart/node.ts';
import { Scanner } from '../../models/system/reading/flowchart/scanner.ts';
import { readFlowchart } from '../../models/system/reading/flowchart/system.ts';
import { keyOf } from '../../models/system/reading/names.ts';
import { lineBefore } from '../post/lines.ts';
import type { Edit, Figure } from '../post/types.ts';
import type { NamedNode } from './facts.ts';
import { areAlike, entity, escapeMermaid, literal } from './mermaid.ts';
import type { Mermaid } from './mermaid.ts';

/** These explain a reading, or say how sure it is. The simulation does not use them. */
const explanations = ['evidence', 'doubt', 'isContested', 'isGuessedStart', 'duty', 'heading', 'detail'];

/** What follows a node's id: the text before its label, and the label with its quotes. */
const labelPattern = /^([^]*@\{[^]*?\blabel:\s*(?=")|[[({>]+[/\\]?)("[^"]*"|[^]*?(?=[/\\]?[\])}]))/;

function proposals(written: string, id: string, old: string, name: string): Edit[][] {
  const words = escapeMermaid(name).replaceAll('"', entity);
  const quoted = (label: string): string =>
    label.startsWith('"') || /^[\p{L}\p{N}][\p{L}\p{N} .,'?!-]*$/u.test(words) ? label : `"${label}"`;
  // Icons, emphasis and further lines around the name stay.
  const oldWords = new RegExp(
    String.raw`(?<![\w:<-])` +
      old
        .split(' ')
        .map(literal)
        .join(String.raw`(?:\s|<br\s*/?>|\\n)+`),
  );
  const labelled: Edit[] = [];
  const bare: Edit[][] = [];
  const scanner = new Scanner(written);
  for (const { index } of written.matchAll(new RegExp(String.raw`(?<![\p{L}\p{N}_])${literal(id)}`, 'gu'))) {
    if (index < scanner.at || lineBefore(written, index).includes('%%')) continue;
    scanner.at = index;
    const vertex = readVertex(scanner);
    const end = index + id.length;
    if (vertex?.id !== id) continue;
    const [, lead = '', label] = labelPattern.exec(written.slice(end, scanner.at)) ?? [];
    const from = end + lead.length;
    if (label === undefined) bare.push([{ from, to: from, text: `[${quoted(words)}]` }]);
    else if (oldWords.test(label) || vertex.label?.replaceAll('\n', ' ') === old) {
      const next = label.replace(oldWords.test(label) ? oldWords : /[^"]+/, () => words);
      labelled.push({ from, to: from + label.length, text: quoted(next) });
    }
  }
  return labelled.length > 0 ? [labelled] : bare;
}

/** Undefined if the label would change the system, as “Redis” turns a service into a cache. */
export function relabelNode(mermaid: Mermaid, figure: Figure, node: NamedNode, name: string): Edit[] | undefined {
  const children = figure.element.querySelectorAll('ds-node,ds-link').map((each) => Object.fromEntries(fieldsOf(each)));
  function read(source: string) {
    const { description, problems, corrections = [] } = readFlowchart(source, children);
    const own = description.nodes.find((each) => keyOf(each.name) === node.id);
    const names = [own?.label ?? own?.name, own?.inferred?.heading];
    const keys = [node.id, keyOf(names[0] ?? '')];
    // A correction may find the node by its label.
    const uses = corrections.map((each) =>
      [...fieldsOf(each).values()].map((value) => value.split(/[,+|>]|\d+%/).map((word) => keys.includes(keyOf(word)))),
    );
    const nodes = description.nodes.map((each) =>
      each === own ? [each.zones, each.calls, each.inferred, each.shape ?? 'square'] : each,
    );
    return { id: own?.name, names, system: { ...description, nodes, uses, problems: problems.length } };
  }
  const before = read(mermaid.source);
  if (before.id === undefined || !before.names.includes(node.name)) return undefined;
  return mermaid.firstOf(proposals(mermaid.written, before.id, node.name, name), (source) => {
    const after = read(source);
    return after.names.includes(name) && areAlike(before.system, after.system, explanations);
  });
}
