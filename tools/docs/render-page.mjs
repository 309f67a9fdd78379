/** Renders a Markdown document as an HTML page, rewriting links between documents and making examples live. */
import { pieces } from '../../demo/snippets.js';
import { escapeAttribute } from '../escape.mjs';
import { codeOf, markdown, tokensOf } from './markdown.mjs';
import { isWholeFigure } from './whole-figure.mjs';

/** A heading's anchor, as GitHub generates it: `4. A prepared story` becomes `4-a-prepared-story`. */
export const anchorOf = (words) =>
  words
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replace(/\s/g, '-');

const highlighted = (text) =>
  pieces(text)
    .map(({ kind, text: each }) =>
      kind ? `<span class="${kind}">${escapeAttribute(each)}</span>` : escapeAttribute(each),
    )
    .join('');

/** Highlights tags and styles. Text between tags is left plain, even if it looks like code. */
const coloured = (text) =>
  text.includes('<style')
    ? highlighted(text)
    : text
        .split(/(<[^>]*>)/)
        .map((part, at) => (at % 2 === 1 ? highlighted(part) : escapeAttribute(part)))
        .join('');

/** Whether an example can run inline: it contains a diagram, and needs no separate page or script. */
const runs = (lang, text) => lang === 'html' && /<ds-|data-ds=/.test(text) && !/<!doctype|<script|<iframe/i.test(text);

/** The screenshots that show the example after them. `at` is the index of the first token of their paragraph. */
export const picturesOfExamples = (tokens) =>
  tokens.flatMap(({ type }, at) => {
    if (type !== 'paragraph_open') return [];
    const name = /^!\[.*?([\w-]+)\.webp\)$/.exec(tokens[at + 1].content)?.[1];
    const code = codeOf(tokens[at + 3]);
    return name && code && runs(code.lang, code.text) ? [{ at, name, markup: code.text }] : [];
  });

/** Whether an example is an iframe of the demo's embed page, at any base URL. */
const frames = (lang, text) => lang === 'html' && /^<iframe\s[^>]*\/demo\/embed\.html/.test(text);
const framed = (text) =>
  text
    .replace(/"[^"]*\/demo\/embed\.html/, '"../embed.html')
    .replace(/(\?[^"]*)/, (query) => query.replace(/&(?!amp;)/g, '&amp;'));

/** Stills refer to image files that this site does not have. */
const still = /^\s*<img class="ds-poster"[^>]*>\n/gm;

/** Attributes that contain one or more ids. */
const naming = /\b(id|for|sync|commandfor|data-ds-for|data-ds-sync|aria-labelledby)="([^"]*)"/g;

/** Reserves `id`, with a number appended if it is already taken. */
function freeId(id, taken) {
  let free = id;
  for (let n = 2; taken.has(free); n++) free = `${id}-${n}`;
  taken.add(free);
  return free;
}

/** An explicit link target, as in the generated reference. */
const anchorTag = /<a id="([^"]+)"><\/a>/g;

/** Gives the example unique ids, and demotes its headings below the page's own. */
function live(text, taken) {
  const own = new Map();
  for (const [, id] of text.matchAll(/\bid="([^"]+)"/g)) own.set(id, freeId(id, taken));
  return text
    .replace(still, '')
    .replace(
      naming,
      (all, name, ids) =>
        `${name}="${ids
          .split(/(\s+)/)
          .map((id) => own.get(id) ?? id)
          .join('')}"`,
    )
    .replace(/<(\/?)h([1-3])\b/g, (all, slash, depth) => `<${slash}h${Number(depth) + 2}`);
}

/**
 * The site is one flat folder, so `decisions/0002-loader` becomes `decisions-0002-loader.html`. A reference page is
 * named after its tag alone, as in `ds-chart.html`.
 */
export const fileOf = (name) =>
  name === 'README' ? 'index.html' : `${name.replace(/^reference\/|\/README$/, '').replaceAll('/', '-')}.html`;

/** Converts a link in the document `name` to its URL on the site. */
function linkFrom(name, href) {
  if (/^[a-z]+:/.test(href) || href.startsWith('#')) return href;
  const { pathname, search, hash } = new URL(href, `file:///docs/${name}`);
  const target = /^\/docs\/(.+)\.md$/.exec(pathname)?.[1];
  return (target ? fileOf(target) : pathname.replace(/^\/demo\//, '../')) + search + hash;
}

/** The text of a token with children, without its formatting and tags. */
const plainText = ({ children }) =>
  children.map(({ type, content }) => (type === 'html_inline' ? '' : content)).join('');

/** The anchors of all headings, in order. Duplicates are numbered: `events`, `events-1`. */
function anchorsOf(tokens) {
  const seen = new Map();
  return tokens
    .filter((token, at) => tokens[at - 1]?.type === 'heading_open')
    .map((inline) => {
      const anchor = anchorOf(plainText(inline));
      const before = seen.get(anchor) ?? 0;
      seen.set(anchor, before + 1);
      return before === 0 ? anchor : `${anchor}-${before}`;
    });
}

/** The fragments that a link to this Markdown can use. */
export const targetsOf = (text, tokens = tokensOf(text)) => [
  ...anchorsOf(tokens),
  ...[...text.matchAll(anchorTag)].map(([, id]) => id),
];

/** The cells of each row of a table. */
function rowsOf(tokens) {
  const rows = [];
  for (const token of tokens)
    if (token.type === 'tr_open') rows.push([]);
    else if (token.type === 'inline') rows.at(-1).push(token);
  return rows;
}

/** Renders tokens. A function in `blocks` renders all the tokens of the kind of block that it is named after. */
function htmlOf(tokens, blocks) {
  const replaced = [];
  for (let at = 0; at < tokens.length; at++) {
    const { type, nesting, level } = tokens[at];
    const render = blocks[type.replace(/_open$/, '')];
    const start = at;
    if (render && nesting === 1)
      do at++;
      while (tokens[at].level > level);
    const block = tokens.slice(start, at + 1);
    const content = render?.(block, start);
    replaced.push(...(content === undefined ? block : [{ type: 'html_block', content }]));
  }
  return markdown.renderer.render(replaced, markdown.options, {});
}

/** What `docs-playground.js` needs to give an example controls: the element's tag, and markup that has not run yet. */
const playgroundOf = (tag, controls, markup) =>
  `<template class="playground" data-tag="${tag}" data-controls="${escapeAttribute(JSON.stringify(controls))}">${markup}</template>\n`;

/**
 * Renders a document to `{ title, body, headings, links, targets }`.
 *
 * @param controls - The controls of its first example, if it is the reference page of an element.
 */
function bodyOf(documentName, source, controls = []) {
  const tokens = tokensOf(source);
  const anchors = anchorsOf(tokens);
  const targets = targetsOf(source, tokens);
  const taken = new Set(['text', ...targets]);
  const headings = [];
  const links = [];
  for (const token of tokens.flatMap(({ children }) => children ?? [])) {
    if (token.type === 'image') token.attrSet('src', token.attrGet('src').replace('../', ''));
    if (token.type !== 'link_open') continue;
    links.push(linkFrom(documentName, token.attrGet('href')));
    token.attrSet('href', links.at(-1));
  }
  const named = new Map();
  /** Names a table after the headings above it. Duplicates are numbered. */
  const tableName = () => {
    const section = headings.findLastIndex(({ depth }) => depth <= 2);
    const below = headings.slice(section + 1).at(-1);
    const name = `Table: ${[headings[section], below].flatMap((heading) => heading?.words ?? []).join(', ')}`;
    named.set(name, (named.get(name) ?? 0) + 1);
    return named.get(name) === 1 ? name : `${name} ${named.get(name)}`;
  };
  const examples = new Set();
  /** The editor finds this link in the page, and opens the code beside it. */
  const editLink = () => {
    const name = `docs/${fileOf(documentName).replace('.html', '')}/${freeId(headings.at(-1)?.id ?? 'example', examples)}`;
    return `<a class="edit" href="../editor.html#example=${name}">Edit this figure</a>\n`;
  };
  const inline = ({ children }) => markdown.renderer.renderInline(children, markdown.options, {});
  const pictures = picturesOfExamples(tokens);
  const codeBlock = ([token]) => {
    const { lang, text } = codeOf(token);
    const code = `<pre tabindex="0"><code>${/^\s*</.test(text) ? coloured(text) : escapeAttribute(text)}</code></pre>\n`;
    if (lang === 'html' && /^<style>[^<]*<\/style>$/.test(text.trim())) return `${text}\n${code}`;
    if (frames(lang, text))
      return `<div class="example">\n<div class="live framed">\n${framed(text)}\n</div>\n${code}</div>\n`;
    const link = isWholeFigure(lang, text) ? editLink() : '';
    if (runs(lang, text)) {
      const markup = live(text, taken);
      const hasControls = controls.length > 0 && headings.length === 1;
      const playground = hasControls ? playgroundOf(documentName.replace('reference/', ''), controls, markup) : '';
      return `<div class="example">\n<div class="live">\n${markup}\n</div>\n${playground}${code}${link}</div>\n`;
    }
    return link ? `<div class="source">\n${code}${link}</div>\n` : code;
  };
  const body = htmlOf(tokens, {
    fence: codeBlock,
    code_block: codeBlock,
    heading([{ tag }, text]) {
      const id = anchors.shift();
      headings.push({ depth: Number(tag[1]), id, words: escapeAttribute(plainText(text)) });
      return tag === 'h1' ? '' : `<${tag} id="${id}"><a class="anchor" href="#${id}">${inline(text)}</a></${tag}>\n`;
    },
    paragraph([, { content }], start) {
      // The site runs the example instead.
      if (pictures.some(({ at }) => at === start)) return '';
      return content.replace(anchorTag, '') === '' ? `${content}\n` : undefined;
    },
    table(block) {
      const [header, ...rows] = rowsOf(block);
      const heads = header.map(inline);
      const label = (column) => (heads[column] === 'Description' ? '' : ` data-label="${words(heads[column])}"`);
      const row = (cells) => {
        const [first, ...rest] = cells.map(inline);
        // Rows that start with a name get an id, so that search results can link to them.
        const name = /^\[?`([^`(]+)/.exec(cells[0].content)?.[1];
        const id = name ? ` id="${freeId(`${headings.at(-1).id}-${anchorOf(name.replaceAll('.', '-'))}`, taken)}"` : '';
        return `<tr${id}><th scope="row">${first}</th>${rest.map((cell, at) => `<td${label(at + 1)}>${cell}</td>`).join('')}</tr>`;
      };
      const head = heads.map((each) => `<th scope="col">${each}</th>`).join('');
      return `<div class="table" tabindex="0" role="region" aria-label="${tableName()}"><table><thead><tr>${head}</tr></thead><tbody>\n${rows.map(row).join('\n')}\n</tbody></table></div>\n`;
    },
  });
  return { title: headings.find(({ depth }) => depth === 1)?.words ?? '', body, headings, links, targets };
}

/** The navigation: a sidebar on wide screens, and two menus on narrow ones. */
function contents(chapters, documents, current) {
  const sections = documents.get(current).headings.filter(({ depth }) => depth === 2);
  const outline = `<ul>${sections.map(({ id, words: each }) => `<li><a href="#${id}">${each}</a></li>`).join('')}</ul>`;
  const item = (name, below) => {
    const label = documents.get(name).title;
    return name === current
      ? `<li><a href="${fileOf(name)}" aria-current="page">${label}</a>${below}</li>`
      : `<li><a href="${fileOf(name)}">${label}</a></li>`;
  };
  const menu = (title, content, open) =>
    `<details${open ? ' open' : ''}><summary>${title}</summary>${content}</details>\n`;
  const pages = (below) =>
    chapters
      .map(([title, names]) => {
        const items = names.map((name) => item(name, below));
        return menu(title, `<ul>${items.join('\n')}</ul>`, names.includes(current));
      })
      .join('');
  return `<div class="sidebar">${pages(outline)}</div>
<div class="menus">${menu('All pages', pages(''))}${sections.length > 0 ? menu('On this page', outline) : ''}</div>`;
}

const words = (html) =>
  html
    .replace(/<[^>]*>/g, '')
    .replace(/\s+/g, ' ')
    .trim();

const playgroundFiles = `<link rel="stylesheet" href="../editor/attribute-fields.css">
<script type="module" src="../docs-playground.js"></script>
`;

/** A page with examples is first painted once the loader has reserved their space, so that its text does not move. */
const loaderFor = (body) =>
  `<script type="module" src="/cdn/ds-elements.js"${body.includes('<div class="live">') ? ' blocking="render"' : ''}></script>`;

function page(chapters, documents, name) {
  const { title, body, headings } = documents.get(name);
  const first = /<p>([\s\S]*?)<\/p>/.exec(body)?.[1] ?? title;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · ds-elements</title>
<meta name="description" content="${words(first)}">
<link rel="icon" href="../icon.svg" type="image/svg+xml">
<script>try { if (localStorage['ds-elements:theme']) document.documentElement.dataset.theme = localStorage['ds-elements:theme']; } catch {}</script>
<link rel="stylesheet" href="../guide.css">
<link rel="stylesheet" href="../docs.css">
<link rel="stylesheet" href="../docs-search.css">
${loaderFor(body)}
<script type="module" src="../theme.js"></script>
<script type="module" src="../docs-search.js"></script>
${body.includes('<template class="playground"') ? playgroundFiles : ''}</head>
<body class="docs">
<!-- Written by npm run docs from docs/${name}.md; do not edit. -->
<a class="skip" href="#text">Skip to content</a>
<header class="top">
  <a class="brand" href="../index.html"><svg width="14" height="16" viewBox="0 0 14 16" aria-hidden="true"><path fill="#F6B93B" d="M7 0l7 4v8l-7 4-7-4V4z"/></svg>ds-elements</a>
  <nav aria-label="Pages">
    <ul>
      <li><a href="../index.html">Guide</a></li>
      <li class="wide"><a href="../short.html">Short version</a></li>
      <li><a href="../elements.html">Gallery</a></li>
      <li><a href="../editor.html">Editor</a></li>
      <li><a href="index.html" aria-current="${name === 'README' ? 'page' : 'true'}">Docs</a></li>
    </ul>
  </nav>
  <button class="view-switch" type="button" data-view="3D">Show in 3D</button>
  <button class="theme" type="button">Theme</button>
</header>
<nav class="documents" aria-label="Documentation">
<button class="open-search" type="button" aria-haspopup="dialog" aria-keyshortcuts="/ Control+K Meta+K">Search <kbd aria-hidden="true">/</kbd></button>
${contents(chapters, documents, name)}
</nav>
<main id="text" tabindex="-1">
<h1 id="${headings.find(({ depth }) => depth === 1)?.id ?? name}">${title}</h1>
${body}</main>
</body>
</html>
`;
}

/**
 * Returns the HTML of every page by file name. Throws if a link between documents is broken.
 *
 * @param chapters - The navigation, as `[title, document names]` pairs.
 * @param texts - Markdown by document name.
 * @param controls - By tag, the controls of the first example on an element's page.
 */
export function rendered(chapters, texts, controls = {}) {
  const controlsOf = (name) => controls[/^reference\/(.+)/.exec(name)?.[1]];
  const documents = new Map([...texts].map(([name, text]) => [name, bodyOf(name, text, controlsOf(name))]));
  const byFile = new Map([...documents].map(([name, document]) => [fileOf(name), document]));
  for (const [name, { links }] of documents) {
    for (const link of links.filter((each) => !/^[a-z]+:|^\.\.\//.test(each))) {
      const [file, anchor] = link.split('#');
      const target = byFile.get(file || fileOf(name));
      if (!target) throw new Error(`docs/${name}.md links to ${link}, which is not a page.`);
      if (anchor !== undefined && !target.targets.includes(anchor))
        throw new Error(`docs/${name}.md links to ${link}, and there is no such heading.`);
    }
  }
  return new Map([...documents.keys()].map((name) => [fileOf(name), page(chapters, documents, name)]));
}
