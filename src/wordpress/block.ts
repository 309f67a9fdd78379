/** Registers the block of the WordPress plugin. Its metadata is in `wordpress/block.json`. */
import { Edit } from './edit.ts';
import { choicesOf } from './figures.ts';
import type { Choice } from './figures.ts';
import { fencedTextOf, savedForm } from './markup.ts';
import { blocksOf, watchPastes } from './paste.ts';
import { piecesOf } from './pieces.ts';
import { blockName, wp } from './wp.ts';
import type { Attributes, Block } from './wp.ts';

const { createElement: h, RawHTML } = wp.element;

/** In the inserter, this many figures would bury the other media blocks. */
const category = { slug: 'ds-elements', title: wp.i18n.__('Distributed systems', 'ds-elements') };

const variationOf = ({ id, title, summary, terms, topic, tag, scenario, markup }: Choice): object => ({
  name: id,
  title,
  description: summary,
  keywords: [...terms, topic, tag.slice('ds-'.length)],
  category: category.slug,
  attributes: { content: markup },
  example: { attributes: { content: markup } },
  scope: ['inserter'],
  isActive: ({ content = '' }: Attributes) =>
    content === markup || content.startsWith(`<${tag} scenario="${scenario}"`),
});

const piecesIn = ({ content = '' }: Block['attributes']) =>
  piecesOf(fencedTextOf(content.toString().replaceAll('<br>', '\n')));

const fromCode = {
  type: 'block',
  blocks: ['core/code'],
  isMatch: (attributes: Block['attributes']) => piecesIn(attributes).length > 0,
  transform: (attributes: Block['attributes']) => blocksOf(piecesIn(attributes)),
};

const saving =
  (write: (content: string) => string) =>
  ({ attributes: { content = '' } }: { attributes: Attributes }): unknown =>
    h(RawHTML, null, write(content));

export function registerBlock(markups: Readonly<Record<string, string>>): void {
  const choices = choicesOf(markups);
  wp.blocks.setCategories([...wp.blocks.getCategories(), category]);
  wp.blocks.registerBlockType(blockName, {
    edit: (props: object) => h(Edit, { ...props, choices }),
    save: saving(savedForm),
    variations: choices.map(variationOf),
    transforms: { from: [fromCode] },
    // Earlier versions saved unclosed tags as they were typed.
    deprecated: [
      {
        attributes: { content: { type: 'string', source: 'raw' }, align: { type: 'string' } },
        supports: { className: false, customClassName: false },
        save: saving(String),
      },
    ],
  });
  watchPastes();
}
