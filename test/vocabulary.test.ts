/** A simulated failure is a `Fault`, and a mistake in an author's text is a `Problem`. Runs in Node. */
import { readdirSync, readFileSync } from 'node:fs';
import { parseDuration } from '../src/models/kernel/grammar.ts';
import type { Fault, ProblemCode } from '../src/models/kernel/grammar.ts';
import { stateAfter } from '../src/models/script/model.ts';
import { limits } from '../src/models/script/script.ts';
import { systemConfig } from '../src/models/system/model.ts';
import { assert } from './assert.ts';

/** The types that use one of the words in another sense, or whose name is public, each with the reason. */
const exceptions: Readonly<Record<string, string>> = {
  'src/elements/sequence/recording.ts RecordedRemark': 'It is a mark on a sequence diagram.',
  'src/elements/system/explain/questions.ts DoubtfulGuess': 'It is an item of the public field `doubtfulGuesses`.',
  'src/models/kernel/faults.ts Fault': 'It is a simulated failure of a node.',
  'src/models/kernel/faults.ts Faults': 'It holds the functions that apply those failures.',
  'src/models/kernel/grammar.ts Fault': 'It is the deprecated public name of `ProblemCode`.',
  'src/models/system/configuration/description.ts ArrowDoubt': 'It is what a valid arrow leaves open.',
  'src/story/notation.ts Remark': 'It is a mark on a sequence diagram.',
  'src/story/text/faults.ts Fault': 'It is a simulated failure of a node, a message or a link.',
};

const root = new URL('../', import.meta.url);
const declaration = /^\s*(?:(?:export|default|declare|abstract) )*(?:type|interface|class|enum) (\w+)(?![\w,])/gm;
const reservedName = /Slip|Remark|Mistake|Doubt|Faults?$/;

function reservedNamesIn(path: string): string[] {
  const text = readFileSync(new URL(path, root), 'utf8');
  const names = [...text.matchAll(declaration)].map(([, name]) => name!);
  return names.filter((name) => reservedName.test(name)).map((name) => `${path} ${name}`);
}

const sourcesIn = (folder: string): string[] =>
  readdirSync(new URL(folder, root), { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.(?:ts|mjs)$/.test(path))
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`);

describe('A mistake in an author’s text', () => {
  it('is a Problem in the name of every type, and not a Fault, Slip, Remark, Mistake or Doubt', () => {
    const found = ['src', 'test', 'tools', 'bench'].flatMap(sourcesIn).flatMap(reservedNamesIn);
    assert.deepEqual(found.sort(), Object.keys(exceptions).sort());
  });

  it('keeps the public names `fault` and `Fault` in the result of a parser', () => {
    const former: Fault | undefined = parseDuration('soon').fault;
    assert.equal(former satisfies ProblemCode | undefined, 'syntax');
  });

  it('keeps the public name `fault` beside `code` in the result of systemConfig()', () => {
    const api = { name: 'api', zones: [], attributes: { replicas: 'many' }, calls: [] };
    const problem = systemConfig({ nodes: [api], links: [] }).problems.find(({ code }) => code === 'value');
    assert.equal(problem?.fault, 'value');
  });

  it('keeps the public name `fault` beside `code` in the state of a script', () => {
    const sources = {
      'stray-end': 'sequenceDiagram\nA->>B: Hello\nend',
      'too-long': 'A'.repeat(limits.characters + 1),
    };
    for (const [code, source] of Object.entries(sources)) {
      const [problem] = stateAfter(source, []).script.problems;
      assert.deepEqual([problem?.code, problem?.fault], [code, code]);
    }
  });
});
