/** Each chapter of the guide ends with a whole system, and with a text that tells the reader what to press. */
import type { TwoPhaseCommitState } from '../../../src/models/two-phase-commit/state.ts';
import { offeredActions } from '../../../src/story/action-spec.ts';
import { choosePicture } from '../../../src/story/picture/choose-picture.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { opened, play, press } from './experiments.ts';
import type { Played } from './experiments.ts';

/** Presses a button as soon as the diagram offers it. `slow s2` stands for a button in the inspector of `s2`. */
function pressButton(session: Played, words: string): void {
  const [, action, target] = /^([a-z]+) (\w\d)$/.exec(words) ?? [];
  if (action && target) return assert.ok(press(session, { action, target }).ok, words);

  const find = () =>
    offeredActions(session.concept.actions, session.moment).find(
      ({ verb }) => verb && session.moment.text(verb.label) === words,
    );
  for (let seconds = 0; seconds < 30 && !find(); seconds += 1) play(session, 1);
  const spec = find() ?? assert.fail(`There is no button "${words}".`);
  assert.ok(press(session, { ...spec.verb, action: spec.action }).ok, words);
}

const hasLocks = ({ state }: Played): boolean =>
  [...(state as TwoPhaseCommitState).participants.values()].every(({ locks }) => locks.size > 0);

/** The status sentences of the next 15 seconds of playback. */
function sentencesOf(session: Played): string {
  const said = new Set<string>();
  for (let quarters = 0; quarters < 60; quarters += 1) {
    play(session, 0.25);
    const { strong, rest } = session.concept.sentence(session.moment);
    said.add(`${strong} ${rest}`);
  }
  return [...said].join('\n');
}

/** For each element, the seconds that the reader watches first, and each button with its promised result. */
const promises: Record<string, [seconds: number, results: Record<string, RegExp>]> = {
  'cap-theorem': [25, { 'Cut the network': /Replica 1 returns errors/, AP: /stale/ }],
  'raft-cluster': [1, { 'Crash the leader': /starts an election[^]*has taken over/ }],
  replication: [1, { 'Crash primary': /must be promoted/, 'Promote a replica': /has taken over from/ }],
  'network-partition': [30, { 'Cut the network': /Split brain/, 'Fence new primary': /fenced|powered off/ }],
  observability: [1, { 'slow s2': /cart takes the most time/ }],
  'service-mesh': [15, { 'crash h2': /has crashed/ }],
  'hash-ring': [1, { 'Crash a server': /Only its own keys moved/ }],
  'load-balancer': [25, { 'Crash a backend': /out of rotation/ }],
  'message-queue': [1, { 'Crash a consumer': /rebalanc/ }],
  'two-phase-commit': [3, { 'Crash coordinator': /lock/ }],
  system: [1, { 'Flush cache': /redis was flushed/ }],
};

describe('the end of a chapter', () => {
  useIdleObservers();

  for (const [slug, [seconds, results]] of Object.entries(promises))
    it(`on ${slug} does what its text says, in the picture that the text describes`, async () => {
      const session = await opened(slug, 'scenario="default"');
      const picture = () => choosePicture(session.concept, session.moment).name;
      const described = picture();
      play(session, seconds);
      // This text asks for a press while the padlocks are in the picture.
      while (slug === 'two-phase-commit' && !hasLocks(session)) play(session, 0.25);

      for (const [words, result] of Object.entries(results)) {
        pressButton(session, words);
        assert.match(sentencesOf(session), result);
        assert.equal(picture(), described);
      }
    });
});
