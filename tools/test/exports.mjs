/**
 * `npm run test:tools`: validates the telemetry exports with the tools that consume them. `promtool` is in the Debian
 * package `prometheus`, and the OTLP schema in Python's `opentelemetry-proto` (set `PYTHON` to use another
 * interpreter).
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { observabilityExports } from '../../src/models/observability/exporters/exporters.ts';
import { play, systemOf } from '../../test/models/observability.ts';
import { root } from '../paths.mjs';
import { countsLine } from './summary.mjs';

const python = process.env.PYTHON ?? 'python3';
const schema = join(root, 'tools/test/otlp-check.py');
const tools = [
  {
    name: 'promtool',
    has: ['promtool', ['--version']],
    format: 'prometheus',
    read: ['promtool', ['check', 'metrics']],
  },
  {
    name: 'the OTLP schema',
    has: [python, ['-c', 'import opentelemetry.proto, google.protobuf']],
    format: 'otlp-json',
    read: [python, [schema]],
  },
];
const settings = [
  {},
  { errorRate: 0.3, sampling: 0.2 },
  { noExemplars: true, logFormat: 'text' },
  { labels: 'route:4,status:3,user:50', services: 'a"b,c\\d,é' },
  { tailSampling: 'both', errorRate: 0.1 },
];

let passed = 0;
let failed = 0;
let missing = false;
for (const { name, has, format, read } of tools) {
  if (spawnSync(...has).status !== 0) {
    console.log(`${name} is not installed, so the ${format} export was not validated. See docs/developing.md.`);
    missing = true;
    continue;
  }
  for (const each of settings) {
    const input = observabilityExports.get(format)(play(systemOf(each), 2500));
    const { status, stdout, stderr } = spawnSync(...read, { input, encoding: 'utf8' });
    if (status === 0) passed += 1;
    else {
      failed += 1;
      console.log(`${name} refuses ${format} of ${JSON.stringify(each)}:\n${stdout}${stderr}`);
    }
  }
}
if (passed + failed > 0) console.log(countsLine({ passed, failed }));
process.exitCode = failed > 0 || missing ? 1 : 0;
