import { assert } from '../../../../test/assert.ts';
import type { CapSettings } from '../../../models/cap-theorem/config.ts';
import { capConfig } from '../../../models/cap-theorem/config.ts';
import { capTheorem } from '../../../models/cap-theorem/model.ts';
import { Timeline } from '../../../models/kernel/timeline.ts';
import type { Picture } from '../../../scene/picture.ts';
import { firstWords, liveWords } from '../../../languages/en/cap-theorem.ts';
import { parseCommands } from '../../../story/markup/commands.ts';
import { momentOf } from '../../../story/moment.ts';
import { pictureOf } from '../../../story/picture/picture-of.ts';
import { addDefaults, translator } from '../../../story/text/strings.ts';
import { concept } from '../cap-theorem.concept.ts';
import { bareNames } from '../../../../test/bare-names.ts';

/** The picture after these lines of commands, which are a second apart. */
function after(picture: string, settings: CapSettings, lines: readonly string[]): Picture {
  const commands = lines.flatMap((line, second) => {
    const parsed = parseCommands(line);
    const actions = parsed.ok ? parsed.commands : assert.fail(line);
    return actions.map((action) => ({ ...action, timeUs: second * 1e6, by: 'scenario' as const }));
  });
  const quiet = { readRate: 0, writeRate: 0, jitter: 0, partitionAt: Infinity, healAt: Infinity };
  const timeline = new Timeline({
    model: capTheorem(),
    config: capConfig({ ...quiet, ...settings }),
    seed: 1,
    commands,
  });
  timeline.advance(lines.length * 1e6);
  const words = { text: translator('en'), nameOf: bareNames() };
  return pictureOf(concept as never, momentOf(words, { timeline, pace: 100, settings: { picture } }, { tall: true }));
}

const label = ({ labels }: Picture, id: string) => labels.find((each) => each.id === id)?.text;
/** The cards whose ids start so, each with the replica of its column. */
const cards = ({ solids, nodes }: Picture, start: string): string[] =>
  solids
    .filter(({ id }) => id.startsWith(start))
    .map(({ x, text }) => `${nodes.find((node) => node.x === x)!.id} ${text}`);

describe('The pictures of equal replicas', () => {
  before(() => addDefaults('en', { ...firstWords, ...liveWords }));

  it('overlaps the sets at the two ends exactly if R + W > N', () => {
    for (let replicas = 1; replicas <= 7; replicas++)
      for (let readQuorum = 1; readQuorum <= replicas; readQuorum++)
        for (let writeQuorum = 1; writeQuorum <= replicas; writeQuorum++) {
          const settings = { replicas, readQuorum, writeQuorum, noWriteBack: true };
          const picture = after('overlap', settings, ['write value=a', 'write to=n1 value=b', 'read from=last']);
          assert.equal(cards(picture, 'write-set').length, writeQuorum);
          assert.equal(cards(picture, 'read-set').length, readQuorum);
          assert.deepEqual(
            [label(picture, 'overlap/title'), label(picture, 'outcome')],
            readQuorum + writeQuorum > replicas
              ? ['Overlap', 'Read: x=b (latest)']
              : ['No overlap', 'Read: x=a (stale)'],
          );
        }
  });

  it('shows what the chosen replicas answered, before their repair', () => {
    const lines = ['write value=a', 'write to=n1,n3,n5 value=b', 'read from=n2,n4,n5'];
    for (const noWriteBack of [true, false]) {
      const picture = after('overlap', { replicas: 5, noWriteBack }, lines);
      assert.deepEqual(cards(picture, 'write-set'), ['n1 b', 'n3 b', 'n5 b']);
      assert.deepEqual(cards(picture, 'read-set'), ['n2 a', 'n4 a', 'n5 b']);
      assert.equal(picture.nodes.map(({ caption }) => caption).join(), ',updated,,updated,');
    }
  });

  it('leaves out a replica that never acknowledged', () => {
    const shown = (to: string) => after('overlap', { noWriteBack: true }, ['crash n2', `write to=${to}`, 'read']);
    assert.deepEqual(cards(shown('n1'), 'write-set'), ['n1 1', 'n3 1']);
    assert.deepEqual(cards(shown('n1,n2'), 'write-set'), ['n1 1']);
    assert.equal(label(shown('n1,n2'), 'overlap/title'), undefined);
  });

  it('calls a read the latest only until the next write is confirmed', () => {
    const lines = ['write n2 value=a', 'cut n3; read n1'];
    assert.equal(label(after('stale-read', {}, lines), 'c1/answer'), 'x=a (latest)');
    assert.equal(label(after('partition', {}, [...lines, 'heal; write n2']), 'c1/answer'), 'x=a');
  });

  const dynamo = { choose: 'ap', resolve: 'siblings' };

  it('has the vectors and arrows of Figure 3 in the Dynamo paper', () => {
    const lines = ['write n1 value=D1', 'write n1 value=D2', 'write n2 value=D3; write n3 value=D4', 'read n1'];
    assert.equal(label(after('versions', dynamo, lines), 'outcome'), 'Read: x=D3 | D4 (concurrent)');
    const picture = after('versions', dynamo, [...lines, 'write n1 value=D5']);
    assert.equal(
      cards(picture, 'version').join('; '),
      'n1 D1 [1,0,0]; n1 D2 [2,0,0]; n2 D3 [2,1,0]; n3 D4 [2,0,1]; n1 D5 [3,1,1]',
    );
    // The ids have the numbers of the requests, of which the read is the fifth.
    const arrows = picture.paints.flatMap(({ id }) => /^version-(\d).*from-(\d)/.exec(id)?.slice(1).join('<') ?? []);
    assert.deepEqual(arrows, ['2<1', '3<2', '4<2', '6<3', '6<4']);
  });

  it('calls neither of two concurrent versions stale', () => {
    const { nodes } = after('versions', dynamo, ['write', 'write to=n1', 'write to=n2']);
    assert.equal(nodes.map(({ badge }) => badge).join(), ',,stale');
  });
});
