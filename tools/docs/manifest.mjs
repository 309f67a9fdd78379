/**
 * Writes `custom-elements.json` from the elements' sources and doc comments: attributes, properties, methods, events,
 * slots and parts. Anything without a description is reported and fails the build.
 */
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { create, ts } from '@custom-elements-manifest/analyzer';
import { importFile, isMain, root } from '../paths.mjs';
import { slugs } from '../build/entries.mjs';
import { withAbsoluteLinks } from '../release/links.mjs';
import { codeSpans, diagrams } from './diagram-docs.mjs';
import { grammarOf, otherFormsOf } from './grammar.mjs';
import { plainMarkup } from './plain-markup.mjs';
import { argumentValues } from './reference-tables.mjs';
import { classOf, rangeOf, specOf } from './setting-tables.mjs';

const file = join(root, 'custom-elements.json');
/** Members that only Lit, the platform or this library's own elements call. */
const lifecycle = new Set([
  'connectedCallback',
  'disconnectedCallback',
  'attributeChangedCallback',
  'adoptedCallback',
  'formResetCallback',
  'render',
  'update',
  'updated',
  'firstUpdated',
  'willUpdate',
  'createRenderRoot',
  'getUpdateComplete',
  'scheduleUpdate',
  'scheduleUpdate',
  'shouldUpdate',
  'requestUpdate',
  'settings',
  'readSetting',
  'writeSetting',
  'slug',
  'observedAttributes',
  'styles',
  'version',
  'properties',
]);
/** Standard HTML attributes. They are observed, but not documented here. */
const htmlAttributes = new Set([
  'id',
  'lang',
  'dir',
  'title',
  'class',
  'role',
  'aria-label',
  'aria-labelledby',
  'htmlfor',
]);

const entryKinds = ['attributes', 'members', 'events', 'slots', 'cssParts', 'cssProperties', 'cssStates'];

const packed = JSON.parse(await readFile(join(root, 'package.json'), 'utf8'));

const { listedScenarios, scenarioWords } = await importFile('src/story/settings/specs.ts');

/** Each element's actions, targets, scenarios, pictures, milestones, conditions and readouts, by class name. */
const concepts = new Map();
for (const slug of slugs()) {
  const diagram = diagrams.get(`ds-${slug}`);
  const { concept } = diagram;
  concepts.set(classOf(slug), {
    actions: actionsOf(diagram),
    targets: codeSpans(diagram.targets),
    usualFaults: concept.usualFaults,
    choices: new Map([
      ['scenario', listedScenarios(concept)],
      ['picture', ['auto', ...Object.keys(concept.pictures)]],
    ]),
    hasAuto: scenarioWords(concept).includes('auto'),
    milestones: [...concept.events]
      .filter(([type, { milestone }]) => milestone && diagram.events.has(type))
      .map(([type]) => type),
    conditions: Object.entries(diagram.conditions).map(([name, description]) => ({ name, description })),
    readouts: await (concept.protocol ? protocolReadouts(diagram) : readoutsOf(slug)),
  });
}

/** A protocol has no table of readouts, so its file in `diagrams/` describes them. */
async function protocolReadouts({ slug, concept, readouts }) {
  return Object.entries(concept.measures).map(([name, unit]) => {
    if (!readouts[name]) throw new Error(`src/elements/${slug}/docs/reference.mjs: readout ${name} is not described`);
    return { name, unit, description: readouts[name] };
  });
}

/** The names, units and descriptions of an element's readouts, taken from the doc comments in its table. */
async function readoutsOf(slug) {
  const path = join(root, `src/elements/${slug}/${slug}.measures.ts`);
  const source = ts.createSourceFile(path, await readFile(path, 'utf8'), ts.ScriptTarget.ES2020, true);
  const readouts = [];
  const visit = (node) => {
    if (!ts.isPropertyAssignment(node)) return ts.forEachChild(node, visit);
    const [comment] = ts.getJSDocCommentsAndTags(node);
    if (!comment) throw new Error(`${path}: ${node.name.getText()} is not described`);
    readouts.push({ name: node.name.text, unit: node.initializer.text, description: comment.comment });
  };
  visit(source);
  return readouts;
}

/** The setting behind a `@setting` property, or null for another member. */
function settingOf(member, className) {
  const decorators = ts.canHaveDecorators(member) ? (ts.getDecorators(member) ?? []) : [];
  const isSetting = decorators.some(({ expression }) => expression.expression?.getText() === 'setting');
  const spec = specOf(className, member.name?.getText());
  // The compiler demands the property, but cannot see whether it has the decorator.
  if (isSetting !== Boolean(spec))
    throw new Error(`${className}.${member.name.getText()} needs both @setting and an entry in the settings table`);
  return spec ?? null;
}

function typeOf(spec) {
  if (spec.kind === 'enum' && Array.isArray(spec.words) && spec.words.length > 0)
    return spec.words.map((word) => `'${word}'`).join(' | ');
  if (spec.kind === 'boolean') return 'boolean';
  return ['integer', 'number', 'share', 'duration'].includes(spec.kind) ? 'number' : 'string';
}

/** The documented actions, with the kind of target that the controls ask for. */
function actionsOf({ concept, actions }) {
  const offered = concept.actions.filter(({ appears }) => appears !== 'bar');
  return [...actions.values()].map(({ specs, ...action }) => {
    const { needs = 'text', input } = offered.findLast((each) => each.action === action.name) ?? {};
    const values = Object.fromEntries(Object.entries(specs).map(([name, spec]) => [name, argumentValues(spec)]));
    return { ...action, arguments: Object.keys(specs), values, needs, ...(input && { input: input.argument }) };
  });
}

const isCommonFault = ({ name, inheritedFrom }) => name === 'fault' && inheritedFrom !== undefined;

/** Every diagram inherits `fault`, but only one with usual faults takes it. */
function describeFault(declaration, usualFaults) {
  if (usualFaults) {
    const fault = declaration.attributes.find(isCommonFault);
    fault['x-grammar'] = { ...fault['x-grammar'], examples: [...usualFaults, 'none'] };
    return;
  }

  for (const kind of ['attributes', 'members'])
    declaration[kind] &&= declaration[kind].filter((entry) => !isCommonFault(entry));
}

/**
 * Adds what the manifest schema lacks, such as actions and targets, and lists the scenarios and pictures as the
 * values of their attributes.
 */
const conceptExtensions = {
  name: 'told',
  packageLinkPhase({ customElementsManifest }) {
    for (const declaration of customElementsManifest.modules.flatMap(({ declarations }) => declarations)) {
      const concept = concepts.get(declaration.name);
      describeFault(declaration, concept?.usualFaults);
      if (!concept) continue;
      const { actions, targets } = concept;
      declaration['x-actions'] = actions;
      declaration['x-targets'] = targets;
      declaration['x-milestones'] = concept.milestones;
      declaration['x-conditions'] = concept.conditions;
      declaration['x-readouts'] = concept.readouts;
      for (const entry of [...(declaration.attributes ?? []), ...(declaration.members ?? [])]) {
        const words = entry.inheritedFrom && concept.choices.get(entry.name);
        if (!words) continue;
        // No list offers `auto`, but it is a valid value.
        const accepted = entry.name === 'scenario' && concept.hasAuto ? [...words, 'auto'] : words;
        entry.type = { text: accepted.map((word) => `'${word}'`).join(' | ') };
        if (entry['x-grammar']) entry['x-grammar'] = { ...entry['x-grammar'], words };
      }
    }
    customElementsManifest['x-version'] = packed.version;
    customElementsManifest['x-markup'] = plainMarkup();
  },
};

/** Adds an attribute for each `@setting` property, with the default and range from its table. */
const settings = {
  name: 'settings',
  analyzePhase({ node, moduleDoc }) {
    if (!ts.isClassDeclaration(node)) return;
    const declaration = moduleDoc.declarations.find(({ name }) => name === node.name?.getText());
    if (!declaration) return;
    for (const member of node.members) {
      const spec = settingOf(member, node.name.getText());
      if (!spec) continue;
      const name = member.name.getText();
      const field = declaration.members?.find((candidate) => candidate.name === name);
      if (!field) continue;
      const attribute = spec.attribute ?? name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
      const fallback =
        spec.kind === 'boolean' ? 'false' : spec.fallback === undefined ? undefined : JSON.stringify(spec.fallback);
      Object.assign(field, {
        type: { text: typeOf(spec) },
        attribute,
        description: field.description && field.description + otherFormsOf(spec) + rangeOf(spec),
        ...(fallback !== undefined && { default: fallback }),
      });
      const entry = {
        name: attribute,
        fieldName: name,
        type: { text: typeOf(spec) },
        description: field.description,
        ...(fallback !== undefined && { default: fallback }),
        'x-grammar': grammarOf(spec),
      };
      declaration.attributes = [...(declaration.attributes ?? []).filter((other) => other.name !== attribute), entry];
    }
  },
};

/** The published module of a source file. A class that the base declares is published through an entry point. */
const builtPath = (path) =>
  path
    .replace(/base\/value\/value\.ts$/, 'value/ds-value.ts')
    .replace(/elements\/base\/diagram\.ts$/, 'index.ts')
    .replace(/^src\/(.*)\.ts$/, 'dist/$1.js');

const diagramClass = { name: 'DsDiagram', module: builtPath('src/elements/base/diagram.ts') };

/** The nearest ancestor that users can import, which is all that a reference may name. */
function publicSuperclass({ name }) {
  // The editor knows a diagram by this base class.
  if (name === 'DsDiagram' || name === 'BuiltInProtocol') return diagramClass;
  return name === 'Base' ? { name: 'HTMLElement', package: 'global:' } : { name: 'LitElement', package: 'lit' };
}

/** The analyzer misses most definitions, because they go through a helper. */
const exportsOf = ({ name, tagName }, module) => [
  { kind: 'js', name, declaration: { name, module } },
  ...(tagName ? [{ kind: 'custom-element-definition', name: tagName, declaration: { name, module } }] : []),
];

/** Keeps only the public API, dropping private members and Lit internals, and points paths at the built modules. */
const publicOnly = {
  name: 'public-only',
  packageLinkPhase({ customElementsManifest }) {
    for (const module of customElementsManifest.modules) {
      module.path = builtPath(module.path);
      module.declarations = module.declarations.filter(
        ({ kind, tagName, name }) => kind === 'class' && (tagName || name === 'DsDiagram'),
      );
      module.exports = module.declarations.flatMap((declaration) => exportsOf(declaration, module.path));
      for (const declaration of module.declarations) {
        declaration.superclass = publicSuperclass(declaration.superclass);
        for (const entry of entryKinds.flatMap((kind) => declaration[kind] ?? [])) {
          // Each protocol lists the network's settings as its own.
          if (entry.inheritedFrom?.name === 'BuiltInProtocol') delete entry.inheritedFrom;
          if (!['DsDiagram', 'DiagramSettings'].includes(entry.inheritedFrom?.name)) continue;
          // To users, `DiagramSettings` and `DsDiagram` are one class.
          if (declaration.name === 'DsDiagram') delete entry.inheritedFrom;
          else entry.inheritedFrom = diagramClass;
        }
        declaration.attributes = declaration.attributes?.filter(({ name }) => !htmlAttributes.has(name));
        declaration.members = (declaration.members ?? []).filter(
          (member) =>
            !['private', 'protected'].includes(member.privacy) &&
            !member.static &&
            !lifecycle.has(member.name) &&
            !/^[_#]/.test(member.name),
        );
      }
    }
    customElementsManifest.modules = customElementsManifest.modules.filter(
      ({ declarations }) => declarations.length > 0,
    );
  },
};

/** Lists entries without a description, and events without a type. */
function gaps(manifest) {
  const found = [];
  for (const { declarations } of manifest.modules) {
    for (const declaration of declarations) {
      const name = declaration.tagName ?? declaration.name;
      if (!declaration.description && !declaration.summary) found.push(`${name}: the class`);
      for (const kind of entryKinds) {
        for (const entry of declaration[kind] ?? []) {
          if (!entry.description && !entry.summary && !entry.inheritedFrom)
            found.push(`${name}: ${kind} ${entry.name || '(default)'}`);
          if (kind === 'events' && (!entry.type?.text || entry.type.text === 'Event'))
            found.push(`${name}: type of event ${entry.name}`);
        }
      }
    }
  }
  return found;
}

async function sources() {
  const names = await readdir(join(root, 'src/elements'), { recursive: true });
  const kept = names
    .map((name) => `src/elements/${name.replaceAll('\\', '/')}`)
    .filter((name) => name.endsWith('.ts') && !/\.test\.ts$|\/testing\/|\/ui\//.test(name))
    .sort();
  const texts = await Promise.all(kept.map((name) => readFile(join(root, name), 'utf8')));
  // The analyzer is slow, and only subclasses can be elements or their bases.
  return kept.flatMap((name, at) =>
    /\bclass\s[^{]*\bextends\b/.test(texts[at])
      ? ts.createSourceFile(name, texts[at], ts.ScriptTarget.ES2020, true)
      : [],
  );
}

/** Generates the manifest from the current sources. */
export async function readManifest() {
  const manifest = create({ modules: await sources(), plugins: [settings, publicOnly, conceptExtensions] });
  // This field would replace the README's text.
  delete manifest.readme;
  return manifest;
}

/** The file's text. Links in doc comments are relative to the reference pages. */
function manifestText(manifest) {
  const linked = (_key, value) =>
    typeof value === 'string' ? withAbsoluteLinks(value, packed, 'docs/reference') : value;
  return `${JSON.stringify(manifest, linked, 2)}\n`;
}

export async function writeManifest() {
  const manifest = await readManifest();
  const missing = gaps(manifest);
  if (missing.length > 0) throw new Error(`No description in the manifest for:\n  ${missing.join('\n  ')}`);
  await writeFile(file, manifestText(manifest));
  return manifest;
}

async function writeReference(manifest) {
  // Imported here because it starts a type checker, which the build and the dev server do not need.
  const { reference } = await import('./reference.mjs');
  for (const [path, text] of reference(manifest)) await writeFile(join(root, path), text);
}

if (isMain(import.meta)) {
  await writeManifest()
    .then(writeReference)
    .catch((error) => {
      console.error(error.message);
      process.exitCode = 1;
    });
}
