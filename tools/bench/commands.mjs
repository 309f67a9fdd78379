/** How long the built `ds-elements` command takes to start, and to save the outage example as a GIF. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../paths.mjs';
import { checkouts } from './checkouts.mjs';

const starts = 21;

const commandOf = (folder) => join(folder, 'bin/ds-elements.mjs');

/** The wall time of a Node process, in ms. */
function timeOf(args) {
  const start = performance.now();
  execFileSync(process.execPath, args, { stdio: 'pipe' });
  return performance.now() - start;
}

function startResults() {
  const cases = [
    ['node -e 0', ['-e', '0']],
    ...checkouts.map(([prefix, folder]) => [`${prefix}ds-elements --version`, [commandOf(folder), '--version']]),
  ];
  // The cases take turns, so that other load on the machine slows them alike.
  const rounds = Array.from({ length: starts }, () => cases.map(([, args]) => timeOf(args)));
  const medians = cases.map((_, at) => rounds.map((round) => round[at]).sort((a, b) => a - b)[starts >> 1]);
  return cases.map(([name], at) => ({
    name,
    value: medians[at],
    unit: 'ms',
    ...(at === 1 && { goal: 2 * medians[0] }),
  }));
}

function gifResults() {
  const scratch = mkdtempSync(join(tmpdir(), 'ds-elements-bench-'));
  const out = join(scratch, 'outage.gif');
  try {
    return checkouts.flatMap(([prefix, folder]) => {
      const ms = timeOf([commandOf(folder), 'image', join(root, 'templates/outage.md'), '--chart', '--out', out]);
      return [
        { name: `${prefix}time`, value: ms / 1000, unit: 's' },
        { name: `${prefix}size`, value: statSync(out).size, unit: 'bytes' },
      ];
    });
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

export const commandResults = () => [
  [`start of a command, median of ${starts}`, startResults()],
  ['image outage.md --chart, as a GIF', gifResults()],
];
