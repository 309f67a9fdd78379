// The run as text for the places that take it. Attributes as text are quoted here; nothing of it ever becomes markup of this page.

/** What HTML needs; arrows stay arrows. */
const encoded = (text) => text.replace(/&/g, '&amp;').replace(/</g, '&lt;');
/** JSX rejects a bare `>`, and WordPress takes one in an attribute for the end of the tag. */
const escaped = (text) => encoded(text).replace(/>/g, '&gt;');
export const quoted = (text) => `"${escaped(text).replace(/"/g, '&quot;')}"`;
const written = (attributes, prefix = '') =>
  attributes
    .map(([name, value]) =>
      value === '' && prefix === '' ? ` ${prefix}${name}` : ` ${prefix}${name}=${quoted(value)}`,
    )
    .join('');

function styleOf({ tag, colours }) {
  return colours.length === 0
    ? ''
    : `\n<style>\n  ${tag} { ${colours.map(([name, value]) => `${name}: ${value};`).join(' ')} }\n</style>`;
}

/** Children, each on a line of its own; `opened` writes a tag with its attributes. */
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
const asTags = (tag, attributes) => [tag, written(attributes)];
const asData = (tag, attributes) =>
  tag === 'pre' ? asTags(tag, attributes) : ['div', ` data-ds="${tag.slice(3)}"${written(attributes, 'data-ds-')}`];

function html(figure) {
  const { tag, attributes, text, children } = figure;
  return `<${tag}${written(attributes)}>${text && `\n  ${escaped(text)}`}${inside(children, asTags)}\n</${tag}>${styleOf(figure)}`;
}

/** The line that loads a version for good, and what to write until npm has that version. */
const line = ({ cdn, version }, file, type = '') =>
  `<script${type} src="https://cdn.jsdelivr.net/npm/ds-elements@${version}/cdn/${file}"></script>
<!-- Until version ${version} is published, write src=${quoted(`${cdn}${file}`)} -->`;

/** By name of the tab: text of a figure `{tag, name, attributes, colours, text}` for a library of that `version`, also at `cdn`. */
export const snippets = {
  html,
  module: (figure, places) => `${line(places, 'ds-elements.js', ' type="module"')}\n\n${html(figure)}`,
  // WordPress strips tags that it does not know; data attributes stay.
  wordpress({ tag, attributes, text, children }, places) {
    return `<!-- wp:html -->\n${line(places, 'ds-elements.classic.js')}\n<div data-ds="${tag.slice(3)}"${written(
      attributes.map(([name, value]) => [name, value]),
      'data-ds-',
    )}>\n  ${escaped(text)}${inside(children, asData)}\n</div>\n<!-- /wp:html -->`;
  },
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
  frame({ tag, name, attributes }, { embed }) {
    const query = new URLSearchParams([['element', tag], ...attributes]);
    return `<iframe\n  src=${quoted(`${embed}?${query}`)}\n  title=${quoted(name)} width="100%" height="600" loading="lazy"\n  sandbox="allow-scripts allow-popups"></iframe>`;
  },
};

const piece =
  /(<\/?[a-z][a-z0-9-]*|\/?>)|("[^"\n]*"|'[^'\n]*')|(--[a-z0-9-]+|[a-z-]+)(?==["{]|: )|([^<>"'a-z]+|[\s\S])/g;

/** Text in pieces with the class each wears: `tag`, `name`, `value` or none. Joined they are the text again. */
export function pieces(text) {
  const found = [];
  for (const [all, tag, value, name] of text.matchAll(piece)) {
    const kind = tag ? 'tag' : value ? 'value' : name ? 'name' : '';
    const last = found.at(-1);
    if (last && last.kind === kind) last.text += all;
    else found.push({ kind, text: all });
  }
  return found;
}
