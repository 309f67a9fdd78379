/** Plugins for `rollup.config.js`. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { minify } from '@swc/core';
import { transform } from 'esbuild';
import { root, toPosix } from '../paths.mjs';
import { hashIn, hashMark } from './build-names.mjs';
import { target, tsconfigRaw } from './compiler-options.mjs';
import { edited } from './edits.mjs';
import { protocolSlugs } from './entries.mjs';
import { withMaps } from './source-maps.mjs';

const cdn = join(root, 'cdn');
const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/** Empties `cdn/` first. Chunks from earlier builds have different names and would remain. */
export const cleaned = { name: 'cleaned', buildStart: () => rmSync(cdn, { recursive: true, force: true }) };

/** Copies files from `src/` unchanged. */
export const copied = (files, read) => ({
  name: 'copied',
  generateBundle() {
    for (const fileName of files) this.emitFile({ type: 'asset', fileName, source: read(fileName) });
  },
});

export const typescript = {
  name: 'typescript',
  async transform(code, id) {
    if (!/\.ts(\?|$)/.test(id)) return null;
    const options = { loader: 'ts', format: 'esm', target, tsconfigRaw, sourcefile: id, sourcemap: withMaps };
    const result = await transform(code, options);
    return { code: result.code, map: result.map || null };
  },
};

/** An output plugin. With `compress: false`, it only shortens names and removes spaces. */
export const minified = (compress) => ({
  name: 'minified',
  async renderChunk(source) {
    const options = { module: true, ecma: 2020, compress, mangle: true, format: { comments: false } };
    const { code, map = null } = await minify(source, { ...options, sourceMap: withMaps });
    return { code, map };
  },
});

/**
 * A file of English strings, with those of its figures written in place of `...titles` and `...captions`. As a module
 * of their own, they would bring the captions into the first picture.
 */
function withFigureWords(file) {
  const text = readFileSync(file, 'utf8');
  const [statement, path] = /^import .* from '(\.\/figures\/[\w-]+\.ts)';$/m.exec(text) ?? [];
  if (!path) return text;
  const generated = readFileSync(join(dirname(file), path), 'utf8');
  const entriesOf = (name) => new RegExp(`^export const ${name} = \\{([^]*?)\\};$`, 'm').exec(generated)[1];
  return text.replace(statement, '').replace(/\.\.\.(titles|captions),/g, (_all, name) => entriesOf(name));
}

/**
 * A concept has one file of English strings, and a module cannot be split across chunks. So each export is imported
 * from its own tree-shaken copy of the file, and a first picture loads only the strings it needs.
 */
export const wordsByPart = {
  name: 'words-by-part',
  transform: (code) => ({
    code: code.replace(
      /^(import|export) \{([^}]*)\} from '(\.[^']*\/languages\/en\/[\w-]+\.ts)';/gm,
      (_all, verb, names, file) =>
        names
          .split(',')
          .map((name) => `${verb} {${name}} from '${file}?${name.trim().split(' ')[0]}';`)
          .join(' '),
    ),
    map: null,
  }),
  load: (id) => (/\/languages\/en\/.*\?/.test(toPosix(id)) ? withFigureWords(id.split('?')[0]) : null),
};

/**
 * The loader and `<ds-steps>` must not wait for the diagrams' shared chunk, so each gets a copy of the few small modules
 * that it has in common with them. The code that keeps the reader's place and tracks steps uses the copies of `<ds-steps>`.
 * `<ds-script>` copies the names of kinds, which would bring all of `<ds-system>`'s first picture with them.
 */
export const ownCopies = {
  name: 'own-copies',
  resolveId(asked, importer = '') {
    if (asked.endsWith('/breakpoints.ts') && toPosix(importer).includes('src/loader/'))
      return `${join(dirname(importer), asked)}?loader`;
    if (
      !/\/(?:nearness|distant|link-target|built-url|answer-styles|place\/view|reading-line|retry-chance|kinds)\.ts$|^\.\/view\.ts$/.test(
        asked,
      )
    )
      return null;
    const owners = {
      loader: /src\/loader\/[^/]+$|\?loader$/,
      steps: /src\/elements\/(?:steps\/|base\/place\/|base\/input\/(?:step-tracker|caret|focus))[^/]+$|\?steps$/,
      script: /src\/elements\/script\/|\?script$/,
    };
    const owner = Object.keys(owners).find((name) => owners[name].test(toPosix(importer)));
    return owner ? `${join(dirname(importer), asked)}?${owner}` : null;
  },
  load: (id) => (/\.ts\?(?:loader|steps|script)$/.test(id) ? readFileSync(id.split('?')[0], 'utf8') : null),
};

/** Fills in `src/elements/base/page/built-url.ts`, and the loader's copy of it. */
const builtFacts = (url, hash) => ({
  name: 'built-url',
  load: (id) => (/built-url\.ts(\?|$)/.test(id) ? `export const builtUrl = ${url}, buildHash = '${hash()}';` : null),
});
export const builtUrl = builtFacts('import.meta.url', () => hashMark);
/** A classic script has no `import.meta`. It is built after the modules, so their hash is final. */
export const hashOfModules = builtFacts("''", () => hashIn(scripts()));

/** Only a few first pictures use each of these, and none has state that they must share. */
const ofFewDiagrams =
  /\/src\/(?:scene\/(?:kits\/(?:server-ring|log-rail|dial|polyline)|layout\/columns|ground\/land|flat\/islands)|story\/picture\/name-timer|models\/kernel\/(?:call-tree|vector-clock|sides))\.ts$/;

/** Gives each diagram its own copy of those. Shared, they would cost it a request, or bytes in every other first picture. */
export const diagramCopies = {
  name: 'diagram-copies',
  resolveId(asked, importer = '') {
    const file = join(dirname(importer), asked);
    if (!ofFewDiagrams.test(toPosix(file))) return null;

    const [, owner] =
      /(?:^src\/(?:elements|models)\/|\?diagram=)([\w-]+)/.exec(toPosix(relative(root, importer))) ?? [];
    return owner ? `${file}?diagram=${owner}` : null;
  },
  load: (id) => (id.includes('.ts?diagram=') ? readFileSync(id.split('?')[0], 'utf8') : null),
};

/** Each module gets a copy of the escapers that it uses. Shared, they would cost a request, or bytes in every first picture. */
export const inlinedEscapers = {
  name: 'inlined-escapers',
  resolveId: (asked, importer) =>
    asked.endsWith('/escape.ts')
      ? `${join(dirname(importer), asked)}?inlined=${toPosix(relative(root, importer))}`
      : null,
  load: (id) => (id.includes('.ts?inlined=') ? readFileSync(id.split('?')[0], 'utf8') : null),
};

/** Resolves an import to generated source. */
export function virtual(id, source) {
  return {
    name: `virtual:${id}`,
    resolveId: (asked) => (asked === id ? `\0${id}` : null),
    load: (asked) => (asked === `\0${id}` ? source() : null),
  };
}

/** Adds a licence banner to each entry, and to each chunk with a library. The single-file bundle contains all of them. */
export const licenceBanner = {
  name: 'signed',
  renderChunk(code, { moduleIds, isEntry }) {
    const holds = (...folders) =>
      moduleIds.some(
        (id) =>
          id.startsWith(join(cdn, 'chunks/base-')) ||
          folders.some((folder) => toPosix(id).includes(`node_modules/${folder}`)),
      );
    const others = [
      ...(holds('lit', '@lit/') ? ['lit (BSD-3-Clause)'] : []),
      ...(holds('three/') ? ['three.js (MIT)'] : []),
      ...(holds('@dagrejs/') ? ['dagre (MIT)'] : []),
      ...(holds('gifenc/') ? ['gifenc (MIT)'] : []),
    ];
    if (!isEntry && others.length === 0) return null;

    const thanks = others.length > 0 ? `. Holds parts of ${others.join(' and ')}: see THIRD-PARTY.md` : '';
    return edited(code, (text) => text.prepend(`/*! ds-elements ${version}, MIT${thanks} */\n`));
  },
};

/**
 * V8's explicit compile hint: tells Chromium to compile a file's functions while it downloads, off the main thread, instead of at their first call. That
 * halves the tasks that start a diagram. Most of three.js never runs, and strings and small files have little to compile.
 */
export const compileEagerly = {
  name: 'compile-eagerly',
  renderChunk(code, { fileName, moduleIds }) {
    if (code.length < 2000) return null;
    if (/words-/.test(fileName) || moduleIds.some((id) => toPosix(id).includes('node_modules/three/'))) return null;
    return edited(code, (text) => text.prepend('//# allFunctionsCalledOnLoad\n'));
  },
};

/** These wait for a diagram's code anyway, and the names of their many small chunks would add 400 B to the loader. */
const waitsForDiagram = /^elements\/(?:at|challenge|chart|presenter|sequence|slider|timeline|value)$/;
/** A protocol's own file is small, so its small chunks still arrive before its large ones. */
const isWorthNaming = (chunk, element) =>
  protocolSlugs().some((slug) => element === `elements/${slug}`)
    ? /^chunks\/(?:picture|marks|base|protocol\.concept)-/.test(chunk)
    : !waitsForDiagram.test(element);

/**
 * Makes the loader import an element and its dependencies in parallel, which saves a round trip. The first picture's
 * dependencies are already loaded. Failures are left to the element's own import, because a cached loader may name
 * chunks that no longer exist.
 */
export const fetchTogether = {
  name: 'fetch-together',
  renderChunk(code, loader, _options, { chunks }) {
    if (loader.name !== 'ds-elements') return null;
    const dynamicImport = /(import\("\.\/([^"]+)"\))(\.then\(function\(\w\)\{return \w\.[\w$]+\}\))?/g;
    const withNeeds = (_match, call, element, pickExports = '') => {
      const firstPicture = chunks[element.replace('.entry-', '.preview.entry-')];
      const loaded = [...loader.imports, ...(firstPicture ? [firstPicture.fileName, ...firstPicture.imports] : [])];
      const needs = chunks[element].imports.filter(
        (name) => !loaded.includes(name) && isWorthNaming(name, chunks[element].name),
      );
      const calls = [...needs.map((name) => `import("./${name}").catch(()=>{})`), call];
      // An entry chunk exposes its module's exports directly, alongside those that other chunks import.
      return (needs.length > 0 ? `(${calls.join()})` : call) + (chunks[element].isEntry ? '' : pickExports);
    };
    return edited(code, (text) => text.replace(dynamicImport, withNeeds));
  },
};

function scripts() {
  return readdirSync(cdn, { recursive: true })
    .map(toPosix)
    .filter((name) => name.endsWith('.js'))
    .sort();
}

/** Writes checksums for `integrity="…"`, and an import map that applies them to the modules that the loader imports. */
export const integrity = {
  name: 'integrity',
  closeBundle() {
    const sum = (file) =>
      createHash('sha384')
        .update(readFileSync(join(cdn, file)))
        .digest('base64');
    const sums = Object.fromEntries(scripts().map((file) => [file, `sha384-${sum(file)}`]));
    const isModule = ([file]) => !/\.(classic|min|all)(\.[\w-]+)?\.js$/.test(file);
    const map = {
      imports: { 'ds-elements': './ds-elements.js', 'ds-elements/elements/': './elements/' },
      integrity: Object.fromEntries(
        Object.entries(sums)
          .filter(isModule)
          .map(([file, sum]) => [`./${file}`, sum]),
      ),
    };
    writeFileSync(join(cdn, 'integrity.json'), `${JSON.stringify(sums, null, 2)}\n`);
    writeFileSync(join(cdn, 'importmap.json'), `${JSON.stringify(map, null, 2)}\n`);
  },
};
