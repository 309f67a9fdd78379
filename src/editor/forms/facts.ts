/** What the forms need to know about a figure that only its model can tell. This runs in a worker. */
import { prepare } from '../../document/source/diagram.ts';
import type { Diagram } from '../../document/source/diagram.ts';
import { attributeOf, wordsOf } from '../../models/kernel/settings.ts';
import type { SettingSpec } from '../../models/kernel/settings.ts';
import { namedFigure, storySpan } from '../../story/figure/span.ts';
import { writeSource } from '../../story/source/write-source.ts';
import { nodeNames } from '../../story/text/node-names.ts';
import { impliedAttributes } from '../../story/settings/implied-attributes.ts';
import { titlesOf } from '../../story/text/titles.ts';
import { nodesOf } from '../check/nodes.ts';
import { pageOf } from '../check/read.ts';
import { defaultText } from '../manifest.ts';
import type { Grammar } from '../manifest.ts';

export interface NamedNode {
  readonly id: string;
  readonly name: string;
  /** Its name without items of `names` such as `Europe=Dublin`. */
  readonly former: string;
  /** What the picture would call it without the author's `names`. */
  readonly usual: string;
}

export interface Facts {
  /** The heading that it has without a `label`. */
  readonly title: string;
  readonly nodes: readonly NamedNode[];
  /** The scenario's `names`, if the author's would replace them instead of adding to them. */
  readonly inheritedNames: string;
  /** Whether the built-in figure has a chart or a sequence diagram. */
  readonly strip: string | undefined;
  /** By attribute. `fallback` is the value that it would have if it were removed. */
  readonly settings: ReadonlyMap<string, { readonly fallback: string; readonly grammar: Grammar & SettingSpec }>;
  /** The `scenario`, `picture` and implied settings that the library chose for a standalone diagram. */
  readonly chosen: readonly (readonly [name: string, value: string])[];
  /** The markup of the built-in story that a bare tag plays, without the author's flowchart or parts. */
  readonly source: string | undefined;
}

function settingsOf({ figure, concept, settings }: Diagram): Facts['settings'] {
  const named = [...settings.specs].flatMap(([name, spec]) =>
    [attributeOf(name, spec)].concat(spec.alias ?? []).map((attribute) => ({ name, spec, attribute })),
  );
  return new Map(
    named.map(({ name, spec, attribute }) => {
      const attributes = new Map(figure.attributes);
      const without = attributes.delete(attribute) ? prepare({ ...figure, attributes }, concept).settings : settings;
      // A function cannot leave the worker.
      const fields = Object.entries('words' in spec ? { ...spec, words: wordsOf(spec) } : spec);
      const grammar = Object.fromEntries(fields.filter(([, value]) => typeof value !== 'function')) as Grammar &
        SettingSpec;
      return [attribute, { fallback: defaultText(without.get(name), grammar), grammar }];
    }),
  );
}

async function sourceOf(diagram: Diagram): Promise<string | undefined> {
  const { concept, settings, story, figure } = diagram;
  // The source would rewrite the author's own actions and captions. A script is all the author's.
  if (figure.element.localName === 'ds-script') return undefined;
  if (figure.children.length > 0 || settings.get('scenario') === 'none' || !storySpan(diagram)) return undefined;
  const { children } = concept;
  const withoutParts = children?.read(figure.element)
    ? { ...concept, children: { ...children, markup: () => [] } }
    : concept;
  const hasStrip = !figure.element.querySelector('ds-chart,ds-sequence');
  return writeSource(diagram, { ...story, concept: withoutParts }, { tag: figure.element.localName, hasStrip });
}

/** Undefined if the figure does not run. */
export async function factsOf(text: string, index: number): Promise<Facts | undefined> {
  const diagram = (await pageOf(text)).figures[index]?.diagram;
  if (!diagram) return undefined;
  const { concept, settings, story, figure } = diagram;
  const { element } = figure;
  const all = settingsOf(diagram);
  const chosen = (diagram.teller === 'library' ? ['scenario', 'picture'] : [])
    .map((name) => [name, String(settings.get(name))] as const)
    .filter(([name, value]) => !element.hasAttribute(name) && !['default', 'auto'].includes(value));
  const usualName = nodeNames(concept, story.text, all.get('names')!.fallback, settings);
  return {
    title: titlesOf(concept, { ...settings, values: { ...settings.values, label: '' } }, story.text).heading,
    nodes: await nodesOf(diagram, (id, { name, state }) => ({
      id,
      name: name(id),
      former: name.former(id),
      usual: usualName(id, state),
    })),
    inheritedNames: namedFigure(diagram) ? '' : all.get('names')!.fallback,
    strip: namedFigure(diagram)?.strip?.slug,
    settings: all,
    chosen: [...chosen, ...impliedAttributes(diagram)],
    source: await sourceOf(diagram),
  };
}
