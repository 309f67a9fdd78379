/**
 * Part of `npm run images -- demo-stills`: draws the guide's opening scene from its markup, for the time before its
 * script has loaded. Unlike a poster, these stills have no frame, and come in both themes and both layouts. `--check`
 * only compares them.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { readPage } from '../../src/document/source/page.ts';
import { frameOf } from '../../src/document/still/draw.ts';
import { squeeze } from '../../src/document/still/minify-svg.ts';
import { svgText } from '../../src/scene/flat/svg-text.ts';
import { pictureOf } from '../../src/story/picture/picture-of.ts';
import { root } from '../paths.mjs';

const { values: flags } = parseArgs({ options: { check: { type: 'boolean' } } });

/** In the shapes that `demo/hero.css` gives the scene. */
const sizes = { wide: { width: 800, height: 750 }, tall: { width: 390, height: 600 } };
const inset = { top: 0, right: 0, bottom: 0, left: 0 };
const folder = join(root, 'demo/stills/hero');

/** The sand that the guide's style sheet sets in the light theme, outside the chapters. */
const [rule] = /^\.guide \{\s+--ds-plate:[^}]+/m.exec(readFileSync(join(root, 'demo/guide.css'), 'utf8'));
const settings = rule.matchAll(/--ds-(\S+): var\(--by-day\) (#\w+)/g);
const sand = Object.fromEntries([...settings].map(([, token, colour]) => [token, colour]));

const page = await readPage(join(root, 'demo/index.html'), { read: async (path) => readFileSync(path) });
const diagram = [...page.diagrams.values()].find(({ figure }) => figure.slug === 'overview');
const { concept } = diagram;
mkdirSync(folder, { recursive: true });
for (const [layout, size] of Object.entries(sizes))
  for (const theme of ['light', 'dark']) {
    const { moment, look } = await frameOf(diagram, { width: size.width, theme, timeMs: null });
    const { scheme } = look;
    const colours = { ...look.colours, ...(theme === 'light' && sand) };
    const shot = { picture: pictureOf(concept, moment), frame: { ...size, inset }, colours, scheme };
    const svg = `${squeeze(svgText(shot, concept.marks))}\n`;
    const file = join(folder, `${layout}-${theme}.svg`);
    if (!flags.check) writeFileSync(file, svg);
    else if (!existsSync(file) || readFileSync(file, 'utf8') !== svg) {
      console.error(`${file} is missing or out of date; run npm run images -- demo-stills`);
      process.exitCode = 1;
    }
  }
