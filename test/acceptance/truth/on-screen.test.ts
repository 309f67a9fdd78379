/** The text under a tag's picture is true in every frame that shows it, and does not flicker. */
import { lineOf } from '../../../src/elements/base/ui/legend-and-facts.ts';
import { noteText } from '../../../src/story/text/choose-caption.ts';
import { onlyNodes } from '../../../src/story/text/names.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { conceptOf, modelSlugs } from '../../golden.ts';
import { subjectsOf } from '../subjects/tags.ts';
import { loadOracle } from './support/oracles.ts';
import { verifyFrames } from './support/verify.ts';
import type { Statement } from './support/verify.ts';
import { flickersIn, Viewing } from './support/viewing.ts';
import type { Line } from './support/viewing.ts';

/** What the text of the present moment says, in the terms of an oracle. */
function statementsOf({ session, view }: Viewing): Statement[] {
  const { concept, moment, scenario } = session;
  const statements: Statement[] = [];
  const text = Object.assign((key: never, values = {}) => {
    statements.push([key, values]);
    return moment.text(key, values);
  }, moment.text);
  const heard = { ...moment, text, name: onlyNodes() };

  const note = view.caption && scenario!.notes!.find((each) => noteText(each, moment) === view.caption!.text);
  if (note) noteText(note, heard);
  else concept.sentence(heard);
  return statements;
}

/** Plays a tag, and has the oracle judge each line again in every frame for as long as it is on screen. */
async function watch(slug: string, attributes: string, play: (viewing: Viewing) => void): Promise<Line[]> {
  const { concept, oracle } = await loadOracle(slug);
  const viewing = await Viewing.of(slug, attributes);
  const { session } = viewing;
  const said = new Map<Line, Statement[]>();
  // An action replaces the frame in which it was taken.
  const frames = new Map<number, Statement[]>();
  viewing.onFrame = (line) => {
    if (line.text === lineOf(viewing.view)) said.set(line, statementsOf(viewing));
    frames.set(session.nowMs, said.get(line)!);
  };
  play(viewing);

  const recipe = { ...session.run.recipe, actions: session.run.actions };
  const shown = [...frames].map(([ms, statements]) => ({ ms, statements }));
  assert.ok(viewing.lines.every(({ text }) => text !== ''));
  assert.equal(verifyFrames(concept, oracle, recipe, shown)?.message ?? '', '');
  return viewing.lines;
}

async function assertCalm(slug: string, attributes: string, play: (viewing: Viewing) => void): Promise<void> {
  assert.equal(flickersIn(await watch(slug, attributes, play)).join('\n'), '');
}

for (const slug of [...modelSlugs, 'checkout'])
  describe(`the text under <ds-${slug}> is true and calm`, () => {
    useIdleObservers();

    it('through its story, and for 30 seconds beyond its ending', () =>
      assertCalm(slug, '', (viewing) => {
        viewing.playStory();
        viewing.play(30);
      }));

    it('while a reader breaks and repairs it', () =>
      assertCalm(slug, '', (viewing) => {
        viewing.playStory();
        for (let presses = 0; presses < 3; presses++) {
          viewing.pressMainAction();
          viewing.play(12);
        }
      }));

    it('while each of its stories waits for a longer one, and no caption comes back during a story', async () => {
      for (const attributes of await subjectsOf(slug))
        await watch(slug, attributes, (viewing) => {
          const { session, lines, onFrame: judge } = viewing;
          Object.defineProperty(session.figure, 'sharedEndMs', { value: Infinity });
          viewing.onFrame = () => undefined;
          viewing.playStory();
          assert.equal(new Set(lines.map(({ text }) => text)).size, lines.length, attributes);

          // Some claims take an experiment, so a held ending is judged only once a second.
          for (let seconds = 0; seconds < 8 && lines.at(-1)!.isCaption; seconds++) {
            viewing.play(1);
            judge(lines.at(-1)!);
          }
        });
    });

    // An oracle would take most of the time here, and `truth.test.ts` already has it judge random faults.
    it('with each of its usual faults', async () => {
      for (const fault of (await conceptOf(slug)).usualFaults ?? []) {
        const viewing = await Viewing.of(slug, `fault="${fault}"`);
        viewing.playStory();
        viewing.play(8);
        assert.equal(flickersIn(viewing.lines).join('\n'), '', fault);
      }
    });
  });

describe('the text under a deep tree of services', () => {
  useIdleObservers();
  const attributes = 'services="frontend,checkout,inventory,payments,shipping,redis,postgres" focus="traces"';

  it('does not return to an earlier caption while the spans of a trace arrive', async () => {
    const texts = (await watch('observability', attributes, (viewing) => viewing.playStory())).map(({ text }) => text);
    assert.deepEqual(texts, [...new Set(texts)]);
  });

  it('does not blame a repaired fault for an alert that begins later', async () => {
    const lines = await watch('observability', attributes, (viewing) => {
      viewing.playStory();
      viewing.pressMainAction();
      viewing.play(15);
    });
    assert.equal(lines.filter(({ text }) => text.includes('to show the repair')).length, 1);
  });
});
