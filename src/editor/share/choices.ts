/** What the Share menu offers. */
import type { Form } from './form.ts';
import { asHtml } from './html.ts';
import { asEditLink, asFrame, asViewLink } from './links.ts';
import { asMarkdownPost } from './markdown.ts';
import { asStandIns } from './stand-ins.ts';

export type ImageType = 'png' | 'svg';

export type Choice = { readonly name: string; readonly hint: string } & (
  | { readonly kind: 'markup' | 'link' | 'frame'; readonly form: Form }
  | { readonly kind: 'image'; readonly type: ImageType }
);

export const choices: readonly Choice[] = [
  {
    name: 'HTML',
    kind: 'markup',
    form: asHtml,
    hint: 'Paste this into a page, or into an HTML block of your post. A page needs each script tag only once.',
  },
  {
    name: 'Markdown',
    kind: 'markup',
    form: asMarkdownPost,
    hint: 'Paste this into a Markdown post. If your site removes the script tag, put that in its template.',
  },
  {
    name: 'CMS',
    kind: 'markup',
    form: asStandIns,
    hint: 'The data-ds form, for editors that strip unknown tags, such as WordPress. If yours strips the script tag too, put that in the theme, or use Frame.',
  },
  {
    name: 'Frame',
    kind: 'frame',
    form: asFrame,
    hint: 'The whole story in an iframe, for sites that allow no scripts. Change its height to fit.',
  },
  {
    name: 'Edit link',
    kind: 'link',
    form: asEditLink,
    hint: 'Opens a copy in the editor. The text is in the link, so nothing is uploaded, and later edits need a new link.',
  },
  {
    name: 'View link',
    kind: 'link',
    form: asViewLink,
    hint: 'Shows the whole story without the editor. The text is in the link, so nothing is uploaded, and later edits need a new link.',
  },
  {
    name: 'PNG',
    kind: 'image',
    type: 'png',
    hint: 'A 2D picture of the selected figure at the moment shown, without steps or controls.',
  },
  {
    name: 'SVG',
    kind: 'image',
    type: 'svg',
    hint: 'A scalable 2D picture of the selected figure at the moment shown, without steps or controls.',
  },
];
