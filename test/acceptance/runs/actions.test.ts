/** Holds each model to its table of actions: every argument is obeyed or reported. */
import { runCommand } from '../../../src/cli/main.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import type { Action, Argument } from '../../../src/models/kernel/model.ts';
import { parseCommands } from '../../../src/story/markup/commands.ts';
import { unheededArgument } from '../../../src/story/run/table-arguments.ts';
import { assert } from '../../assert.ts';
import { conceptOf, modelSlugs, runOf } from '../../golden.ts';

// This has no types. A computed URL stops the compiler from looking for them.
const { actionsOf } = await import(new URL('../../../tools/docs/actions.mjs', import.meta.url).href);

/** Runs an action after a second, and returns its result and the state's hash a second later. */
async function outcomeOf(slug: string, written: string | Action) {
  const run = runOf(await conceptOf(slug), { scenario: 'none', seed: '1' });
  run.seek(1000);
  const result = run.act(typeof written === 'string' ? commandOf(written) : written, 'script');
  run.seek(2000);
  return { id: result.ok ? 'ok' : result.id, hash: run.timeline.hash() };
}

function commandOf(text: string): Action {
  const parsed = parseCommands(text);
  assert.ok(parsed.ok, text);
  return parsed.commands[0]!;
}

async function checked(markup: string): Promise<string> {
  const machine = new FakeMachine({ 'post.html': markup });
  await runCommand(['check', 'post.html'], machine);
  return [...machine.complaints, ...machine.said].join('\n');
}

/** Values that an argument must not take for its default. Any text is a valid string. */
function wrongValuesOf(spec: Argument): (string | number)[] {
  if (spec.kind === 'string' || spec.kind === 'list') return [];
  if (spec.kind === 'boolean' || spec.kind === 'enum') return ['perhaps', 7];
  const beyond = spec.refusal
    ? [spec.excluded, spec.max && spec.max + 1, spec.min === undefined ? -1 : spec.min - 1]
    : [];
  return ['five', ...(spec.kind === 'integer' ? [2.5] : []), ...beyond.filter((value) => value !== undefined)];
}

for (const slug of [...modelSlugs, 'paxos'])
  describe(`the actions of ${slug}`, () => {
    async function documented() {
      const concept = await conceptOf(slug);
      const nodes = concept.nodes(runOf(concept, { scenario: 'none', seed: '1' }).timeline.state);
      const all = [...actionsOf(concept, nodes).values()] as {
        name: string;
        example?: string;
        specs: Record<string, Argument>;
      }[];
      // `set` reads its value as the attribute does, and only a file gives `replay` its lists.
      const taking = all.filter(({ name, specs }) => Object.keys(specs).length > 0 && !/^(set|replay)$/.test(name));
      const exampleOf = ({ example = '' }) => commandOf(example);
      return { concept, all, taking, exampleOf };
    }

    it('are all known to the model, and have an example that uses only their own arguments', async () => {
      const { concept, all, taking, exampleOf } = await documented();
      const run = runOf(concept, { scenario: 'none', seed: '1' });
      const idOf = (action: string) => (run.act({ action, target: 'missing' }, 'script') as { id?: string }).id;
      assert.match(idOf('made-up')!, /unknown-action/);
      assert.deepEqual(
        all.flatMap(({ name }) => (idOf(name) === idOf('made-up') ? name : [])),
        [],
      );

      const refused: string[] = [];
      for (const action of taking) {
        assert.equal(exampleOf(action).action, action.name);
        assert.equal(unheededArgument(concept, exampleOf(action)), undefined, action.example);
        const { id } = await outcomeOf(slug, exampleOf(action));
        if (/invalid|no-such|required|cannot/.test(id!)) refused.push(`${action.example}: ${id}`);
      }
      assert.deepEqual(refused, []);
    });

    it('are used with only their own arguments by the scenarios and the buttons', async () => {
      const concept = await conceptOf(slug);
      const { scenarios, actions } = concept;
      const used = [
        ...[...scenarios.values()].flatMap((scenario) => scenario.actions),
        ...actions.map(({ action, verb }) => ({ action, args: verb?.args ?? {} })),
      ];
      assert.deepEqual(
        used.filter((action) => unheededArgument(concept, action) !== undefined),
        [],
      );
    });

    it('reject every value that is not of its type or within its limits', async () => {
      const { concept, taking, exampleOf } = await documented();
      const run = runOf(concept, { scenario: 'none', seed: '1' });
      const results = taking.flatMap((action) =>
        Object.entries(action.specs).flatMap(([name, spec]) =>
          wrongValuesOf(spec).map((value) => {
            const example = exampleOf(action);
            const result = run.act({ ...example, args: { ...example.args, [name]: value } }, 'script');
            return `${action.name} ${name}=${value}: ${result.ok ? 'accepted' : (result.id ?? result.reason)}`;
          }),
        ),
      );
      assert.ok(results.length > 0);
      assert.deepEqual(
        results.filter((line) => !line.includes('.invalid-')),
        [],
      );
    });
  });

describe('an argument', () => {
  for (const [slug, written, plain, other] of [
    ['raft-cluster', 'remove n1 joint=no', 'remove n1 joint=false', 'remove n1'],
    ['service-mesh', 'push-config bad=YES', 'push-config bad=true', 'push-config'],
    ['service-mesh', 'fail payment share=25%', 'fail payment share=0.25', 'fail payment'],
    ['load-balancer', 'warm-up ms=2s', 'warm-up ms=2000', 'warm-up'],
    ['load-balancer', 'add name=42', 'add 42', 'add'],
    ['hash-ring', 'add-key key=cart at=25%', 'add-key key=cart at=0,25', 'add-key key=cart'],
    ['cap-theorem', 'choose AP', 'choose corner=ap', 'choose ca'],
    ['overview', 'fail-region region-2', 'fail-region region=2', 'fail-region'],
  ] as const)
    it(`is obeyed in "${written}"`, async () => {
      const outcome = await outcomeOf(slug, written);
      assert.equal(outcome.id, 'ok');
      assert.deepEqual(outcome, await outcomeOf(slug, plain));
      assert.notEqual(outcome.hash, (await outcomeOf(slug, other)).hash);
    });

  const pool = '<ds-load-balancer id="pool" scenario="none" until="3s">';
  const places = {
    'a timed action': (command: string) => `${pool}<ds-at time="1s" do="${command}"></ds-at></ds-load-balancer>`,
    'a button': (command: string) =>
      `${pool}</ds-load-balancer><button commandfor="pool" command="--${command}">Go</button>`,
    'a step': (command: string) =>
      `${pool}</ds-load-balancer><p data-ds-for="pool" data-ds-time="1s" data-ds-do="${command}">Go</p>`,
  };
  for (const [place, markupOf] of Object.entries(places))
    it(`is reported by check if ${place} cannot obey it`, async () => {
      assert.match(await checked(markupOf('request count=five')), /count must be a whole number, not "five"/);
      assert.match(
        await checked(markupOf('request count=500')),
        /count must be a whole number.* 1 to 100, so it was changed/,
      );
      assert.match(await checked(markupOf('request cuont=3')), /cuont.*Did you mean.*count/);
      assert.match(await checked(markupOf('recover slow=perhaps')), /slow must be yes or no, not "perhaps"/);
      assert.ok(!(await checked(markupOf('warm-up ms=2s'))).includes('warm-up'));
    });
});
