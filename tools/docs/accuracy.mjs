/** `npm run accuracy`: prints every real and simulated metric, and rewrites docs/accuracy.md with its plots. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cases } from '../../test/real/cases.ts';
import { compare } from '../../test/real/compare.ts';
import { accuracyPage } from '../../test/real/page.ts';
import { root } from '../paths.mjs';

const printRow = (name, cells, note = '') =>
  console.log(`${name.padEnd(50)}${cells.map((cell) => String(cell).padStart(11)).join('')}${note}`);

const comparisons = [];
for (const name of Object.keys(cases)) {
  const comparison = await compare(name);
  comparisons.push(comparison);
  console.log();
  printRow(name, ['real', 'model', 'tolerance', '3 errors']);
  for (const { name, unit, real, model, tolerance, standardError, agrees } of comparison.metrics)
    printRow(
      `  ${name}${unit === 'ms' ? ', ms' : ''}`,
      [real, model, tolerance, 3 * standardError].map((value) => Number(value.toPrecision(4))),
      agrees ? '' : '  differs',
    );
}
for (const [path, text] of accuracyPage(comparisons)) writeFileSync(join(root, path), text);
