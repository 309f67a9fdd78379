/** What a slider offers for an argument of a `<ds-at>`, and which actions it changes. */
import { prepare } from '../../../src/document/source/diagram.ts';
import { findFigures } from '../../../src/document/source/figures.ts';
import { protocolConcept } from '../../../src/elements/protocol/protocol.concept.ts';
import type { TimedAction } from '../../../src/models/kernel/scenario.ts';
import type { Concept } from '../../../src/story/concept.ts';
import { storyFrom } from '../../../src/story/markup/outline.ts';
import { findActions } from '../../../src/story/run/find-actions.ts';
import { settingText } from '../../../src/story/run/parameters.ts';
import { sliderParameter } from '../../../src/story/run/slider-parameter.ts';
import { offerOf } from '../../../src/story/slider/offer.ts';
import { translator } from '../../../src/story/text/strings.ts';
import { assert } from '../../assert.ts';
import { conceptOf } from '../../golden.ts';

/** A slider without limits of its own. The tag only carries the markup, so any diagram's will do. */
function sliderFor(concept: Concept<object, unknown>, commands: string, name: string) {
  const markup = `<ds-paxos scenario="none"><ds-at id="at" time="1s" do="${commands}"></ds-at></ds-paxos>`;
  const figure = findFigures(markup).figures[0]!;
  const story = storyFrom(prepare(figure, concept), translator('en'));
  const parameter = sliderParameter(story, undefined, { name, target: 'at' }, figure.element);
  const initial = parameter.read(story.recipe.settings);
  return { story, parameter, initial };
}

/** Such as `integer from 1 to 10`, or the choices of a keyword or a checkbox. */
function offered(concept: Concept<object, unknown>, command: string): string {
  const { parameter, initial } = sliderFor(concept, command, /(\w+)=[^=]*$/.exec(command)![1]!);
  const { range, values } = offerOf(parameter, initial, { min: '', max: '', step: '', values: '', labels: '' });
  return range ? `${parameter.spec.kind} from ${values[0]} to ${values.at(-1)}` : values.join(' ');
}

describe('a slider for an argument of a built-in action', () => {
  const cases: readonly (readonly [slug: string, command: string, offer: string])[] = [
    ['cap-theorem', 'choose corner=ap', 'cp ap ca'],
    ['cap-theorem', 'quorum read=2', 'integer from 1 to 20'],
    ['cap-theorem', 'quorum write=2', 'integer from 1 to 20'],
    ['cap-theorem', 'write value=3', 'integer from 0 to 30'],
    ['chandy-lamport', 'transfer n1 amount=20', 'integer from 1 to 100'],
    ['checkout', 'order reserve=before', 'never before after'],
    ['checkout', 'order card=good', 'good declined'],
    ['chord', 'lookup n1 key=20', 'integer from 0 to 31'],
    ['gossip', 'slow n1 factor=3', 'number from 1 to 30'],
    ['hash-ring', 'add weight=2', 'integer from 1 to 20'],
    ['hash-ring', 'add weight=1.5', 'number from 0 to 15'],
    ['hash-ring', 'pin s1 at=0.25', 'share from 0 to 0.99'],
    ['load-balancer', 'nat clients=2', 'integer from 1 to 20'],
    ['load-balancer', 'warm-up ms=2000', 'duration from 0 to 20000'],
    ['message-queue', 'set-delivery value=at-most-once', 'at-most-once at-least-once exactly-once'],
    ['network-partition', 'cut kind=one-way', 'full one-way partial flapping'],
    ['network-partition', 'skew n1 drift=-100', 'integer from -100 to 100'],
    ['overview', 'fail-region region=2', 'integer from 1 to 20'],
    ['raft-cluster', 'cut n1 add=', 'false true'],
    ['raft-cluster', 'skew n1 by=-200ms', 'duration from -200 to 1000'],
    ['raft-cluster', 'slow n1 factor=0.5', 'number from 0.5 to 5'],
    ['service-mesh', 'fail payment status=503', 'integer from 500 to 599'],
    ['two-phase-commit', 'resolve decision=abort', 'commit abort'],
  ];
  for (const [slug, command, offer] of cases)
    it(`offers "${offer}" for "${command}" in ${slug}`, async () => {
      assert.equal(offered(await conceptOf(slug), command), offer);
    });

  it('has the keywords of the algorithm attribute for set-algorithm in load-balancer', async () => {
    const concept = await conceptOf('load-balancer');
    for (const name of ['algorithm', 'value'])
      assert.match(offered(concept, `set-algorithm ${name}=ip-hash`), /^round-robin .*ip-hash/);
  });

  it('takes a value in another form than its type as it is written, in overview', async () => {
    const { parameter, initial } = sliderFor(await conceptOf('overview'), 'fail-region region=region-2', 'region');
    assert.deepEqual([parameter.spec.kind, initial], ['string', 'region-2']);
  });

  it('shows a negative duration with its sign, in raft-cluster', async () => {
    const { story, parameter, initial } = sliderFor(await conceptOf('raft-cluster'), 'skew n1 by=-200ms', 'by');
    assert.match(settingText(parameter, initial, story.text), /^[-−]200\sms$/);
  });
});

describe('a slider for the setting in a set command', () => {
  it('reads the value as the run does, in raft-cluster and replication', async () => {
    assert.equal(
      sliderFor(await conceptOf('raft-cluster'), 'set name=pre-vote value=false', 'pre-vote').initial,
      false,
    );
    assert.equal(sliderFor(await conceptOf('replication'), 'set name=acks value=-1', 'acks').initial, -1);
  });

  it('leaves another setting with the same value alone, in raft-cluster', async () => {
    const { story, parameter } = sliderFor(await conceptOf('raft-cluster'), 'set loss=0; set jitter=0', 'loss');
    const values = parameter.action!.write(story.recipe.actions, 0.5).map(({ args }) => args?.['value']);
    assert.deepEqual(values, [0.5, 0]);
  });
});

describe('a slider for an argument of an author’s protocol', () => {
  const run = (): void => undefined;
  const protocolWith = (args?: object) =>
    protocolConcept('my-protocol', { init: () => ({}), actions: { go: args ? { args, run } : run } });

  const cases: readonly (readonly [declared: object | undefined, argument: string, offer: string])[] = [
    [undefined, 'for=2s', 'duration from 0 to 20000'],
    [undefined, 'by=-200', 'duration from -200 to 1000'],
    [undefined, 'wait=200ms', 'duration from 0 to 2000'],
    [undefined, 'loss=0.5', 'share from 0 to 1'],
    [undefined, 'part=20%', 'share from 0 to 1'],
    [undefined, 'at=0.5', 'share from 0 to 0.99'],
    [undefined, 'at=5', 'integer from 0 to 50'],
    [undefined, 'factor=2', 'number from 1 to 20'],
    [undefined, 'count=2', 'integer from 1 to 20'],
    [undefined, 'size=0.5', 'number from 0 to 5'],
    [undefined, 'fast=true', 'false true'],
    [{ value: '' }, 'value=3', 'integer from 0 to 30'],
    [{ by: 100 }, 'by=100', 'duration from 0 to 1000'],
    [{ share: 0.5 }, 'share=0.5', 'share from 0 to 1'],
    [{ count: 2 }, 'count=2', 'integer from 1 to 20'],
    [{ at: 0 }, 'at=1', 'integer from 0 to 10'],
    [{ factor: 2 }, 'factor=2', 'integer from 1 to 20'],
    [{ size: 0.5 }, 'size=2', 'number from 0 to 20'],
    [{ size: { default: 4, min: 2, max: 8 } }, 'size=3', 'integer from 2 to 8'],
    [{ wait: '1s' }, 'wait=200', 'duration from 0 to 2000'],
    [{ part: '10%' }, 'part=0.2', 'share from 0 to 1'],
    [{ value: false }, 'value=true', 'false true'],
    [{ mode: ['fast', 'safe'] }, 'mode=safe', 'fast safe'],
  ];
  for (const [declared, argument, offer] of cases)
    it(`offers "${offer}" for ${argument} if it declares ${JSON.stringify(declared) ?? 'nothing'}`, () => {
      assert.equal(offered(protocolWith(declared) as Concept<object, unknown>, `go ${argument}`), offer);
    });

  it('follows neither declaration if two roles define the same action', () => {
    const roleWith = (max: number) => ({ actions: { go: { args: { size: { default: 1, max } }, run } } });
    const concept = protocolConcept('my-protocol', { roles: { small: roleWith(2), large: roleWith(8) } });
    assert.equal(offered(concept as Concept<object, unknown>, 'go size=3'), 'integer from 0 to 30');
  });
});

describe('the actions of a <ds-at> in a run', () => {
  const slow = (timeMs: number, factor: number): TimedAction => ({
    timeMs,
    action: 'slow',
    target: 'n1',
    args: { factor },
  });
  const own = slow(100, 2);

  it('are not confused with those of a reader, of another node or of another <ds-at>', () => {
    const other = slow(100, 5);
    const run = [{ ...own, by: 'user' as const }, { ...own, target: 'n2' }, other];
    assert.deepEqual(findActions(run, [own], [other]), [-1]);
    assert.deepEqual(findActions([...run, slow(900, 9)], [own], [other]), [3]);
  });

  it('are those that sliders have changed least', () => {
    assert.deepEqual(findActions([slow(900, 9), slow(900, 2), own], [own], []), [2]);
    assert.deepEqual(findActions([slow(900, 9), slow(900, 2)], [own], []), [1]);
    assert.deepEqual(findActions([slow(900, 9), slow(100, 9)], [own], []), [1]);
  });

  it('are each found once, even if they are alike', () => {
    assert.deepEqual(findActions([own, own], [own, own, own], []), [0, 1, -1]);
  });
});
