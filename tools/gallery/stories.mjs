/** The gallery's longer stories, read from the pages that tell them. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, parseFragment, serializeOuter } from 'parse5';
import { anchorOf } from '../docs/render-page.mjs';
import { attributeIn, cardAttributes, ownText } from '../figures/files.mjs';
import { root } from '../paths.mjs';

const read = (path) => readFileSync(join(root, path), 'utf8');
const within = (node) => (node.childNodes ?? []).flatMap((child) => [child, ...within(child)]);
const all = (node, tag) => within(node).filter(({ tagName }) => tagName === tag);

const firstDiagramIn = (node) => within(node).find(({ tagName }) => tagName?.startsWith('ds-'));

/** A card has room for one diagram, even if its story compares two. */
const drawn = (diagram, card) => ({
  ...cardAttributes(card),
  tag: diagram.tagName,
  markup: serializeOuter(diagram),
  still: attributeIn(card, 'data-still'),
});

/** Each `<section>` of the page is a story, and has the attributes of its card. */
const sectionsOf = (page, kind, topic) =>
  all(parse(read(`demo/${page}`)), 'section').map((section) => {
    const [heading] = all(section, 'h2');
    const anchor = attributeIn(heading, 'id');
    const diagram = firstDiagramIn(section);
    return {
      id: `${kind}-${anchor.replace(/-title$/, '')}`,
      kind,
      topic,
      title: ownText(heading),
      summary: ownText(kind === 'comparison' ? all(section, 'p')[0] : diagram),
      url: `${page}#${anchor}`,
      example: `${page.replace('.html', '')}/${anchor.replace(/-title$/, '')}`,
      ...drawn(diagram, section),
    };
  });

/** A section of the docs is a recipe if a `<!-- card … -->` with those attributes follows its example. */
const recipesOf = (file) =>
  read(`docs/${file}`)
    .split(/^#+ /m)
    .flatMap((section) => {
      const [, example, attributes] = /^```html\n([^`]*)```\n\n<!-- card (.*) -->$/m.exec(section) ?? [];
      if (!example) return [];
      const [heading, paragraph] = section.split('\n\n');
      const title = heading.replace(/^\d+\. /, '');
      const isWholePage = read(`docs/${file}`).startsWith(`# ${heading}\n`);
      return {
        id: `recipe-${anchorOf(title)}`,
        kind: 'recipe',
        topic: 'Cookbook',
        code: example,
        title,
        summary: paragraph.replace(/\[([^\]]+)\]\([^)]+\)/g, '$1').replaceAll('`', ''),
        url: `docs/${file.replace(/md$/, 'html')}${isWholePage ? '' : `#${anchorOf(heading)}`}`,
        example: `docs/${file.replace('.md', '')}/${anchorOf(heading)}`,
        ...drawn(firstDiagramIn(parseFragment(example)), parseFragment(`<p ${attributes}>`).childNodes[0]),
      };
    });

export const readStories = () => [
  ...sectionsOf('outages.html', 'outage', 'Outages'),
  ...sectionsOf('side-by-side.html', 'comparison', 'Side by side'),
  ...readdirSync(join(root, 'docs'))
    .filter((file) => file.endsWith('.md'))
    .sort()
    .flatMap(recipesOf),
];
