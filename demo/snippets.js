// Generates embed snippets for each platform. Attribute values are escaped, and the result is never inserted as HTML.

/** @import { Child } from './dom.js' */
/** @typedef {[name: string, value: string][]} Pairs */
/**
 * @typedef {object} Figure
 * @property {string} tag
 * @property {Pairs} attributes
 * @property {Pairs} colours
 * @property {Child[]} children
 * @property {string} text - The fallback text.
 * @property {string} [strip] - The slug of a chart or sequence diagram among the children.
 */
/** @typedef {(tag: string, attributes: Pairs) => [tag: string, attributes: string]} Opener */

/**
 * Minimal HTML escaping, which keeps arrows readable.
 *
 * @param {string} text
 */
const encoded = (text) => text.replace(/&/g, '&amp;').replace(/</g, '&lt;');
/**
 * JSX rejects a bare `>`, and WordPress treats one inside an attribute as the end of the tag.
 *
 * @param {string} text
 */
export const escaped = (text) => encoded(text).replace(/>/g, '&gt;');
/** @param {string} text */
export const quoted = (text) => `"${escaped(text).replace(/"/g, '&quot;')}"`;
/** @param {Pairs} attributes */
const written = (attributes, prefix = '') =>
  attributes
    .map(([name, value]) =>
      value === '' && prefix === '' ? ` ${prefix}${name}` : ` ${prefix}${name}=${quoted(value)}`,
    )
    .join('');

/** @param {Figure} figure */
function styleOf({ tag, colours }) {
  return colours.length === 0
    ? ''
    : `\n<style>\n  ${tag} { ${colours.map(([name, value]) => `${name}: ${value};`).join(' ')} }\n</style>`;
}

/**
 * Serializes children, one per line. `opened` returns the tag name and the attribute text.
 *
 * @param {Child[]} children
 * @param {Opener} opened
 */
const inside = (children, opened) =>
  children
    .map(({ localName, attributes, textContent }) => {
      const [tag, rest] = opened(
        localName,
        attributes.map(({ name, value }) => [name, value]),
      );
      return `\n  <${tag}${rest}>${(tag === 'pre' ? encoded : escaped)(textContent)}</${tag}>`;
    })
    .join('');
/** @type {Opener} */
const asTags = (tag, attributes) => [tag, written(attributes)];
/** @type {Opener} */
const asData = (tag, attributes) =>
  tag === 'pre' ? asTags(tag, attributes) : ['div', ` data-ds="${tag.slice(3)}"${written(attributes, 'data-ds-')}`];

/** @param {Figure} figure */
function element({ tag, attributes, text, children }) {
  return `<${tag}${written(attributes)}>${text && `\n  ${escaped(text)}`}${inside(children, asTags)}\n</${tag}>`;
}

/** @param {Figure} figure */
const html = (figure) => element(figure) + styleOf(figure);

/**
 * Loads the library from the same URL as this page does, which works before a version is published.
 *
 * @param {{ cdn: string }} places
 */
export const script = ({ cdn }, more = '') =>
  `<script type="module" src=${quoted(`${cdn}ds-elements.js`)}${more}></script>`;

/**
 * A script tag pinned to a version, plus the URL to use until that version is on npm.
 *
 * @param {{ cdn: string, version: string }} places
 * @param {string} file
 */
const line = ({ cdn, version }, file, type = '') =>
  `<script${type} src="https://cdn.jsdelivr.net/npm/ds-elements@${version}/cdn/${file}"></script>
<!-- Until version ${version} is published, write src=${quoted(`${cdn}${file}`)} -->`;

/** @param {string} markup */
export function fenced(markup) {
  const fence = '`'.repeat(Math.max(2, ...(markup.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return `${fence}ds\n${markup}\n${fence}`;
}

/** Snippet generators by tab name. */
export const snippets = {
  /** @type {(figure: Figure, places: { cdn: string }) => string} */
  html: (figure, places) => `${script(places)}\n\n${html(figure)}`,
  /** @type {(figure: Figure, places: { cdn: string }) => string} */
  markdown: (figure, places) => `${script(places, ' data-ds-fences')}${styleOf(figure)}\n\n${fenced(element(figure))}`,
  /** @type {(figure: Figure, places: { cdn: string, version: string }) => string} */
  module: (figure, places) => `${line(places, 'ds-elements.js', ' type="module"')}\n\n${html(figure)}`,
  // WordPress strips unknown tags but keeps data attributes.
  /** @type {(figure: Figure, places: { cdn: string, version: string }) => string} */
  wordpress({ tag, attributes, text, children }, places) {
    return `<!-- wp:html -->\n${line(places, 'ds-elements.classic.js')}\n<div data-ds="${tag.slice(3)}"${written(
      attributes.map(([name, value]) => [name, value]),
      'data-ds-',
    )}>\n  ${escaped(text)}${inside(children, asData)}\n</div>\n<!-- /wp:html -->`;
  },
  /** @type {(figure: Figure) => string} */
  react({ tag, attributes, text, children, strip }) {
    const imports = [tag.slice(3), ...(strip ? [strip] : [])].map(
      (name) => `import 'ds-elements/elements/${name}.js';\n`,
    );
    const props = attributes
      .map(([name, value]) =>
        /["\\\n&{}]/.test(value) ? ` ${name}={${JSON.stringify(value)}}` : ` ${name}="${value}"`,
      )
      .join('');
    return `${imports.join('')}\nexport const Diagram = () => (\n  <${tag}${props}>\n    {${JSON.stringify(text)}}${inside(children, asTags).replaceAll('\n', '\n  ')}\n  </${tag}>\n);`;
  },
  /** @type {(figure: Figure & { name: string }, places: { embed: string }) => string} */
  frame({ tag, name, attributes, children }, { embed }) {
    const warning =
      children.length > 0
        ? '<!-- A frame takes attributes only. For the story and the strip, copy the HTML. -->\n'
        : '';
    const query = new URLSearchParams([['element', tag], ...attributes]);
    return `${warning}<iframe\n  src=${quoted(`${embed}?${query}`)}\n  title=${quoted(name)} width="100%" height="600" loading="lazy"\n  sandbox="allow-scripts allow-popups"></iframe>`;
  },
};

const piece =
  /(<\/?[a-z][a-z0-9-]*|\/?>)|("[^"\n]*"|'[^'\n]*')|(--[a-z0-9-]+|[a-z-]+)(?==["{]|: )|([^<>"'a-z]+|[\s\S])/g;

/**
 * Splits text into tokens for highlighting, each with a class: `tag`, `name`, `value` or none.
 *
 * @param {string} text
 */
export function pieces(text) {
  /** @type {{ kind: string, text: string }[]} */
  const found = [];
  for (const [all, tag, value, name] of text.matchAll(piece)) {
    const kind = tag ? 'tag' : value ? 'value' : name ? 'name' : '';
    const last = found.at(-1);
    if (last && last.kind === kind) last.text += all;
    else found.push({ kind, text: all });
  }
  return found;
}
