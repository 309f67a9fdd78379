/**
 * `npm run bench`: benchmarks the models (in Node) and pages (the built files, in a browser). Prints the results next
 * to their goals, and asserts nothing. Arguments filter it: `npm run bench -- page`, `-- many`, `-- pixels`.
 */
import { existsSync, readdirSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from '../paths.mjs';
import { chartFigures } from './chart.mjs';
import { commandFigures } from './commands.mjs';
import { distantFigures } from './distant.mjs';
import { sequenceFigures } from './sequence.mjs';
import { stepFigures } from './steps.mjs';
import { flowchartFigures } from './flowchart.mjs';
import { frameFigures } from './frames.mjs';
import { lighthouseFigures } from './lighthouse.mjs';
import { manyFigures } from './many.mjs';
import { pageFigures } from './page.mjs';
import { pixelFigures } from './pixels.mjs';
import { previewFigures } from './preview.mjs';
import { readingFigures } from './reading.mjs';

const words = process.argv.slice(2);
const unmatched = new Set(words);

function isWanted(name) {
  const matching = words.filter((word) => name.includes(word));
  for (const word of matching) unmatched.delete(word);
  return words.length === 0 || matching.length > 0;
}

function fail(message) {
  console.error(`\n${message}`);
  process.exitCode = 1;
}

function format(value) {
  return value >= 100 ? Math.round(value).toLocaleString('en') : value.toPrecision(3);
}

function print(title, figures) {
  console.log(`\n${title}`);
  for (const { name, value, unit, goal, better = 'less' } of figures) {
    const ratio =
      goal === undefined
        ? ''
        : `   ${(better === 'more' ? value / goal : goal / value).toFixed(2)} × the goal of ${format(goal)}`;
    console.log(`  ${name.padEnd(52)}${format(value).padStart(10)} ${unit.padEnd(10)}${ratio}`);
  }
}

console.log(`${cpus()[0]?.model ?? 'unknown processor'}, ${cpus().length} cores, Node ${process.versions.node}`);
for (const file of readdirSync(join(root, 'bench'))
  .filter((name) => name.endsWith('.ts'))
  .sort()) {
  if (!isWanted(file)) continue;
  const module = await import(pathToFileURL(join(root, 'bench', file)).href);
  if (module.figures) print(file.replace(/\.ts$/, ''), await module.figures());
}
const built = existsSync(join(root, 'cdn/ds-elements.js'));
// Rendering costs the same when run from source, so this needs no build.
if (isWanted('pixels')) for (const [title, figures] of await pixelFigures({ built })) print(title, figures);
if (isWanted('chart')) print('chart', await chartFigures({ built }));
if (isWanted('sequence')) print('sequence on a page', await sequenceFigures({ built }));
if (isWanted('preview')) print('preview of a post with five diagrams', await previewFigures({ built }));
for (const [name, figuresOf] of [
  ['page', pageFigures],
  ['many', manyFigures],
  ['flowchart', flowchartFigures],
  ['frames', frameFigures],
  ['lighthouse', lighthouseFigures],
  ['reading', readingFigures],
  ['steps', stepFigures],
  ['distant', distantFigures],
  ['commands', commandFigures],
]) {
  if (!isWanted(name)) continue;
  if (built) for (const [title, figures] of await figuresOf()) print(title, figures);
  else fail(`${name}: there is no cdn/ yet, npm run build`);
}
for (const word of unmatched) fail(`No benchmark matches ${word}.`);
process.exit();
