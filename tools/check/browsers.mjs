/**
 * Holds the product to the browsers that `browserslist` in package.json names, by the compatibility data of MDN: what the
 * sources call, by their types, and what their styles say. `--built` looks at the built files instead, the libraries in them
 * included. What may be newer is on a list with what happens without it: `test/optional-features.ts`, and below for styles.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { parseAst } from 'rollup/parseAst';
import * as ts from 'typescript-7/ast';
import { API } from 'typescript-7/sync';
import { root, toPosix } from '../paths.mjs';

const { values: flags } = parseArgs({ options: { built: { type: 'boolean' } } });

const read = (path) => readFileSync(join(root, path), 'utf8');
const data = JSON.parse(read('node_modules/@mdn/browser-compat-data/data.json'));
const supported = JSON.parse(read('package.json')).browserslist.map((line) => {
  const [, browser, version] = /^(\w+) >= ([\d.]+)$/.exec(line);
  return { browser, version: Number(version) };
});

const allowed = new Set([
  ...read('test/optional-features.ts').match(/(?<=^ {2}')[\w.]+/gm),
  // Read only in listeners for touch events, which Safari on a Mac never fires.
  'TouchEvent.touches',
  'TouchList.length',
  // Used only on SVG. Older versions of Chrome lack it only for HTML text.
  'paint-order',
  // Declarations that a browser can safely ignore.
  'accent-color',
  'break-before: avoid',
  'contain-intrinsic-inline-size',
  'forced-color-adjust',
  'overflow-anchor',
  'overscroll-behavior',
  'print-color-adjust',
  'scrollbar-width',
  '-webkit-tap-highlight-color',
  // The same style sheet has a fallback for other browsers.
  'anchor-name',
  'anchor()',
  'inset-block: anchor',
  'position-anchor',
  'position-area',
  'text-align: match-parent',
  'float: inline-end',
  '-webkit-mask-composite',
  ':-moz-range-thumb',
  ':-moz-range-track',
  ':-webkit-slider-runnable-track',
  ':-webkit-slider-thumb',
  'break-after: avoid',
  ':has',
]);

/** Only the built files have these, and they detect them before use. */
const allowedWhenBuilt = new Set(flags.built ? ['Float16Array', 'scheduler', 'trustedTypes'] : []);

/** Allowed only on the demo pages, and in the commands and the pages that they write, not in the library. */
const allowedOnPages = new Set([
  // The commands run in Node.
  'URL.canParse',
  // Without these, the pages just look plainer. Each is in a separate rule.
  '@media (scripting)',
  '@page',
  'animation-timeline',
  'scroll()',
  'content-visibility',
  // Used only with content-visibility, which every browser added later.
  'contain-intrinsic-block-size',
  'field-sizing',
  'size',
  'text-wrap',
  'zoom',
  ':details-content',
]);

const isAllowed = (name, place) =>
  allowed.has(name) ||
  allowedWhenBuilt.has(name) ||
  (allowedOnPages.has(name) && /^demo\/|^src\/(?:cli|document)\/|\.css$/.test(place));

const found = new Map();
/** The allowed features that are in use, and that a supported browser lacks. */
const needed = new Set();

/** The supported browsers that lack a feature. */
function lacking(feature) {
  const support = feature?.__compat?.support;
  if (!support) return [];
  return supported.filter(
    ({ browser, version }) =>
      ![support[browser]]
        .flat()
        .some(
          (since) =>
            typeof since?.version_added === 'string' &&
            parseFloat(since.version_added.replace('≤', '')) <= version &&
            !since.version_removed &&
            !since.flags &&
            !since.prefix &&
            !since.alternative_name,
        ),
  );
}

const record = (text, place) => found.set(text, (found.get(text) ?? new Set()).add(place));

/** Records a feature that a supported browser lacks. */
function judge(name, feature, place) {
  const browsers = lacking(feature);
  if (browsers.length === 0) return;
  if (isAllowed(name, place)) return void needed.add(name);
  record(`${name} (not in ${browsers.map(({ browser, version }) => `${browser} ${version}`).join(', ')})`, place);
}

// ---- styles

const types = new Map();
(function gather(group) {
  for (const [name, feature] of Object.entries(group)) {
    if (name === '__compat') continue;
    if (feature.__compat) types.set(name, feature);
    gather(feature);
  }
})(data.css.types);

function judgeValue(text, place, property) {
  if (property?.startsWith('text-wrap') && text.includes('pretty'))
    record('text-wrap: pretty (can crash WebKit in narrow columns)', place);
  for (const [, name] of text.matchAll(/([a-z-]+)\(/g)) judge(`${name}()`, types.get(name), place);
  for (const word of property ? text.split(/[^\w-]+/) : [])
    if (!isAllowed(property, place) && !word.startsWith('__'))
      judge(`${property}: ${word}`, data.css.properties[property]?.[word], place);
}

/** Whether a declaration's block repeats it with the prefix that Safari or Chrome needs. */
function hasPrefixedTwin(styles, at, property) {
  const block = styles.slice(styles.lastIndexOf('{', at), styles.indexOf('}', at));
  return new RegExp(`-webkit-${property}\\s*:`).test(block);
}

/** A browser drops a whole rule if it does not support one of its selectors. */
function judgeStyles(text, place) {
  const styles = text.replace(/\/\*[\s\S]*?\*\//g, '');
  for (const { 1: raw, 2: end, index } of styles.matchAll(/([^{};]*)([{};])/g)) {
    const part = raw.trim();
    const [, rule] = /^@([a-z-]+)/.exec(part) ?? [];
    const [, property, value] = /^([\w-]+)\s*:([\s\S]*)$/.exec(part) ?? [];
    if (rule) {
      judge(`@${rule}`, data.css['at-rules'][rule], place);
      for (const [, name] of part.matchAll(/\(([a-z-]+)/g))
        judge(`@${rule} (${name})`, data.css['at-rules'][rule]?.[name], place);
    } else if (end === '{')
      for (const [, name] of part.matchAll(/::?([a-z-]+)/g)) judge(`:${name}`, data.css.selectors[name], place);
    else if (property && !hasPrefixedTwin(styles, index, property)) {
      judge(property, data.css.properties[property], place);
      judgeValue(value, place, property.startsWith('--') ? null : property);
    }
  }
}

const isStyles = (text) => /\{[^{}]*:[^{}]*\}/.test(text);

// ---- scripts

/** Checks what is possible without type information: global names and styles. */
function judgeBuilt(node, place) {
  // Shorter names come from the minifier.
  if (node.type === 'Identifier' && node.name.length > 3)
    judge(node.name, data.api[node.name] ?? data.javascript.builtins[node.name], place);
  const text =
    node.type === 'TemplateLiteral' ? node.quasis.map(({ value }) => value.cooked).join('0') : String(node.value);
  if (/^(TemplateLiteral|Literal)$/.test(node.type) && isStyles(text)) judgeStyles(text, place);
  for (const child of Object.values(node).flat()) if (child?.type) judgeBuilt(child, place);
}

/** Mixins that the data does not list, mapped to the interface that we use them through. */
const mixins = { ARIAMixin: 'ElementInternals' };

/** The declarations of a symbol in TypeScript's built-in libs, as `[interface, member]`. */
function ownersOf(symbol) {
  return (symbol?.declarations ?? []).flatMap((handle) => {
    if (!/\/lib\.[\w.]+\.d\.ts$/.test(handle.path)) return [];
    const declaration = handle.resolve();
    const { parent } = declaration;
    if (ts.isInterfaceDeclaration(parent)) return [[mixins[parent.name.text] ?? parent.name.text, symbol.name]];
    if (ts.isTypeLiteralNode(parent) && ts.isVariableDeclaration(parent.parent))
      return [[parent.parent.name.text, symbol.name]];
    return ts.isVariableDeclaration(declaration) ? [[symbol.name]] : [];
  });
}

/** Names that one of the browsers lacks somewhere. Only these are worth a question to the type checker. */
const suspects = new Set(
  [data.api, data.javascript.builtins]
    .flatMap(Object.entries)
    .flatMap(([owner, feature]) => [[owner, feature], ...Object.entries(feature)])
    .filter(([, feature]) => lacking(feature).length > 0)
    .map(([name]) => name.replace(/_static$/, '')),
);

const isDestructured = (node, { parent } = node) =>
  ts.isBindingElement(parent) &&
  ts.isObjectBindingPattern(parent.parent) &&
  (parent.propertyName ?? parent.name) === node;

function judgeSource(file, place, checker) {
  const names = [];
  const symbols = [];
  (function visit(node) {
    if (ts.isTypeNode(node) || ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node)) return;
    if (ts.isIdentifier(node) && suspects.has(node.text)) {
      if (!isDestructured(node)) names.push(node);
      else symbols.push(checker.getPropertyOfType(checker.getTypeAtLocation(node.parent.parent), node.text));
    } else if (ts.isTemplateExpression(node)) {
      const text = [node.head, ...node.templateSpans.map(({ literal }) => literal)].map(({ text }) => text).join('0');
      if (isStyles(text)) judgeStyles(text, place);
    } else if (ts.isStringLiteralLikeNode(node) && isStyles(node.text)) judgeStyles(node.text, place);
    node.forEachChild(visit);
  })(file);
  if (names.length > 0) symbols.push(...checker.getSymbolAtLocation(names));
  for (const [owner, member] of [...new Set(symbols)].flatMap(ownersOf)) {
    const known = data.api[owner] ?? data.javascript.builtins[owner.replace(/Constructor$/, '')];
    if (!member) judge(owner, known, place);
    else if (member !== 'prototype') judge(`${owner}.${member}`, known?.[member] ?? known?.[`${member}_static`], place);
  }
}

if (flags.built) {
  for (const name of readdirSync(join(root, 'cdn'), { recursive: true }))
    if (name.endsWith('.js')) judgeBuilt(parseAst(read(join('cdn', name))), name);
} else {
  const paths = ['demo', 'src']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true }).map((name) => `${folder}/${toPosix(name)}`),
    )
    .filter((name) => !/^demo\/docs\/|\.(test|d)\.ts$|\btesting\b/.test(name));
  for (const name of paths) if (name.endsWith('.css')) judgeStyles(read(name), name);
  const sources = paths.filter((name) => /\.[jt]s$/.test(name));
  const compiler = new API({ cwd: root });
  const { options } = compiler.parseConfigFile(join(root, 'tsconfig.json'));
  const program = compiler.createProgram(
    sources.map((name) => join(root, name)),
    { ...options, allowJs: true },
  );
  for (const name of sources) judgeSource(program.getSourceFile(join(root, name)), name, program.getProject().checker);
  compiler.close();
}

for (const [text, places] of found) console.log(`${text}: ${[...places].join(', ')}`);
if (found.size > 0)
  console.log('Do without, or guard it and add it to test/optional-features.ts or tools/check/browsers.mjs.');
// The built files have no types and no pages, so only the sources show which of the other exceptions are needed.
const unneeded = [...(flags.built ? allowedWhenBuilt : [...allowed, ...allowedOnPages])].filter(
  (name) => !needed.has(name),
);
for (const name of unneeded) console.log(`${name} needs no exception. Remove it from its list.`);
process.exit(found.size + unneeded.length === 0 ? 0 : 1);
