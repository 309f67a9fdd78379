/** The keys, values and commands that a story's actions use. Each changes wherever the markup has it. */
import { applyEdits, setAttributes } from '../post/edits.ts';
import type { Edit, Figure, Part, Post, Span } from '../post/types.ts';
import { literal } from './mermaid.ts';
import { collapsed } from './passage.ts';

/** By the name of their argument. */
const labels = { key: 'Key', value: 'Value', command: 'Command', item: 'Item', path: 'Path' };
type Kind = keyof typeof labels;

interface Use extends Span {
  readonly kind: Kind;
  readonly text: string;
  readonly part: Part;
  readonly attribute: string;
  /** In a command, words with spaces need quotes. A list or a condition cannot have them. */
  readonly place: 'command' | 'attribute' | 'list';
}

/** `keys` are all those of its story. */
type Sample = Pick<Use, 'kind' | 'text'> & { readonly keys: readonly string[] };

/** The suffix of a split key, as in `video#2`, stays. */
const argument = /(?<=\s)(key|value|command|item|path)=(?:'([^']+)'|([^\s;'"“‘]+?)(?=(?:#\d+)?(?:[\s;]|$)))/g;
/** Its `value` is a setting's. */
const isSet = (command: string): boolean => /^[\s-]*set\b/i.test(command);

function partsOf(post: Post, figure: Figure): Part[] {
  const inner = [...figure.steps, ...figure.controls].flatMap(({ element }) =>
    [...element.querySelectorAll('*')].flatMap((each) => post.partOf(each) ?? []),
  );
  const all = [figure, ...figure.children, ...figure.steps, ...figure.controls, ...inner];
  return all.filter((part, at) => all.findIndex(({ from, to }) => from === part.from && to === part.to) === at);
}

function argumentsOf(part: Part): Use[] {
  return [...part.attributes].flatMap(([attribute, written]): Use[] => {
    if (part.tag === 'ds-at' && Object.hasOwn(labels, attribute) && !isSet(part.attributes.get('do') ?? ''))
      return [
        { kind: attribute as Kind, text: written, part, attribute, place: 'attribute', from: 0, to: written.length },
      ];
    if (!/^(?:data-ds-)?(?:do|command|solution|after)$/.test(attribute)) return [];
    return [...written.matchAll(argument)].flatMap(({ 0: whole, 1: kind = '', 2: quoted, 3: bare = '', index }) => {
      if (isSet(written.slice(written.lastIndexOf(';', index) + 1))) return [];
      const from = index + kind.length + 1;
      const to = index + whole.length;
      return { kind: kind as Kind, text: quoted ?? bare, part, attribute, place: 'command', from, to };
    });
  });
}

/** What stands before a sample in the attributes that are not commands. */
function leadIn(part: Part, attribute: string, { kind, text, keys }: Sample): string | undefined {
  const name = attribute.replace(/^data-ds-/, '');
  const isNumber = /^[\d.]+$/.test(text);
  const item = String.raw`^|[\s,;]`;
  if (name === 'initial') return kind === 'key' ? item : '=';
  if (name === 'routes') return kind === 'path' ? item : undefined;
  // An item without `=` is a node's name.
  if (name === 'names') return isNumber ? undefined : String.raw`(?:^|,)\s*(?=[^,=]*=)`;
  if (name === 'values')
    return part.attributes.get('name') === kind && part.attributes.has('target') ? item : undefined;
  if (!/^(?:when|expect|goal|readout|name)$/.test(name)) return undefined;
  if (kind === 'key') return isNumber ? undefined : String.raw`\.`;
  // Only a readout of one of the story's keys holds a value.
  return keys.length > 0 ? String.raw`\.(?:${keys.map(literal).join('|')})\s*!?=\s*` : undefined;
}

function otherUses(part: Part, sample: Sample): Use[] {
  const { kind, text } = sample;
  return [...part.attributes].flatMap(([attribute, written]) => {
    const before = leadIn(part, attribute, sample);
    const found = before ? written.matchAll(new RegExp(`(?<=${before})${literal(text)}(?![^\\s,;:=!<>])`, 'g')) : [];
    return [...found].map(({ index }): Use => ({
      kind,
      text,
      part,
      attribute,
      place: 'list',
      from: index,
      to: index + text.length,
    }));
  });
}

function problemOf(words: string, uses: readonly Use[]): string | undefined {
  const isListed = uses.some(({ place }) => place === 'list');
  const [sign] = (isListed ? /[\s;'"“”‘’#,:=]/ : /[;'"“”‘’#]/).exec(words) ?? [];
  if (words === '') return 'Type at least one character.';
  if (sign) return `Remove ${sign === ' ' ? 'the space' : sign}, which has a meaning in the markup.`;
  return uses[0]!.kind === 'path' && !words.startsWith('/') ? 'Start the path with a slash.' : undefined;
}

function replaced(post: Post, uses: readonly Use[], words: string): Edit[] {
  const edit = ({ from, to, place }: Use) => ({
    from,
    to,
    text: place === 'command' && words.includes(' ') ? `'${words}'` : words,
  });
  const parts = [...new Set(uses.map(({ part }) => part))].sort((a, b) => a.from - b.from);
  return parts.flatMap((part) => {
    const own = uses.filter((use) => use.part === part);
    const changed = (name: string) =>
      applyEdits(part.attributes.get(name)!, own.filter(({ attribute }) => attribute === name).map(edit));
    return setAttributes(post, part, new Map(own.map(({ attribute }) => [attribute, changed(attribute)])));
  });
}

export const isSample = ({ key }: { readonly key: string }): boolean => key.startsWith('sample-');

export function sampleWordings(post: Post, figure: Figure) {
  const parts = partsOf(post, figure);
  const given = parts.flatMap(argumentsOf);
  const initial = [...(figure.attributes.get('initial') ?? '').matchAll(/([^\s,;=]+)=([^\s,;]+)/g)].flatMap(
    ([, key = '', value = '']) => [{ kind: 'key', text: key } as const, { kind: 'value', text: value } as const],
  );
  // A queue treats `poison` as a keyword.
  const samples = [...initial, ...given].filter(({ text }) => text !== '' && text !== 'poison');
  const keys = samples.flatMap(({ kind, text }) => (kind === 'key' ? text : []));
  return (Object.keys(labels) as Kind[]).flatMap((kind) => {
    const texts = [...new Set(samples.flatMap((each) => (each.kind === kind ? each.text : [])))];
    return texts.map((text, at) => ({
      key: `sample-${kind}-${at}`,
      label: labels[kind],
      text,
      change(changes: readonly Edit[]) {
        const words = collapsed(applyEdits(text, changes));
        if (words === text) return [];
        if (texts.includes(words)) return `Another ${kind} is “${words}”. Change that one first.`;
        const uses = [
          ...given.filter((use) => use.kind === kind && use.text === text),
          ...parts.flatMap((part) => otherUses(part, { kind, text, keys })),
        ];
        return problemOf(words, uses) ?? replaced(post, uses, words);
      },
    }));
  });
}
