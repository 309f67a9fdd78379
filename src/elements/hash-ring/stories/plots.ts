/** The stories of tags that set an algorithm, a comparison, virtual nodes, weights or replicas. */
import { hashRingConfig } from '../../../models/hash-ring/config.ts';
import { actAt, withValues } from '../../../models/kernel/storyboard.ts';
import type { Beat } from '../../../models/kernel/storyboard.ts';
import type { SettingValues } from '../../../story/concept.ts';
import { introSettings, pictureFor, storyboard } from './intro.ts';

/** Jump hash is made to lose only its last server. Otherwise the lightest goes, so that the weights still show. */
function lostServer(values: SettingValues): string {
  const { servers, weights, algorithm, compare } = hashRingConfig(values);
  const all = Array.from({ length: servers }, (_, at) => weights[at] ?? 1);
  return `s${[algorithm, compare].includes('jump') ? servers : all.indexOf(Math.min(...all)) + 1}`;
}

/**
 * A server whose crash leaves a typical ring, on which more virtual nodes give a better balance. Without the first of
 * four servers, eight virtual nodes happen to be more even than any higher number.
 */
function typicalServer(values: SettingValues): string {
  const { servers } = hashRingConfig(values);
  return `s${servers > 4 ? servers : servers === 4 ? 3 : 1}`;
}

/**
 * A story that opens on the mechanism of the author's algorithm, and loses a server before its last two beats.
 *
 * @param loss - The action that takes the server away. Without a target, `serverOf` chooses one.
 */
function introAbout<const Name extends string>(
  facts: readonly string[],
  pictureOf: (values: SettingValues) => string,
  later: readonly Beat<Name>[],
  loss: { readonly action: 'crash' | 'remove'; readonly target?: string } = { action: 'crash' },
  serverOf = lostServer,
) {
  function fit(values: SettingValues) {
    const { algorithm, servers, vnodes, replicas, loadFactor } = hashRingConfig(values);
    const server = loss.target ?? serverOf(values);
    const opening = {
      untilMs: 5500,
      seconds: 5.5,
      captions: [`how-${algorithm}`, 'how-one-token', 'how-vnodes', 'how-weights'],
    } as const;
    const beats: Beat<Name | (typeof opening.captions)[number]>[] = [opening, ...later];
    const actions = [actAt(600, 'lookup', 'user:123'), actAt(beats.at(-3)!.untilMs, loss.action, server)];

    return {
      picture: pictureOf(values),
      facts: algorithm === 'bounded' ? ['maxRoom', facts.at(-1)!] : facts,
      actions: servers > 0 ? actions : [],
      stillMs: beats.at(-2)!.untilMs + 500,
      ...withValues({ vnodes, replicas, loadFactor }, storyboard(0, beats, loss.target ? {} : { server })),
    };
  }
  return { settings: introSettings, ...fit(usual), fit };
}

const usual = { algorithm: 'ring', compare: 'none', weights: '1', keySkew: 0 };
const withShares = (values: SettingValues): string => pictureFor(values, 'ownership');
const crash = { untilMs: 9000, seconds: 3.5, captions: ['crashes'] } as const;
const handOver = [crash, { untilMs: 14_000, seconds: 5, captions: ['share-to-one', 'share-to-several'] }] as const;

export const subjectPlots = {
  'intro-shares': introAbout(['maxLoad', 'imbalance'], withShares, handOver),
  'intro-vnodes': introAbout(['maxLoad', 'imbalance'], withShares, handOver, { action: 'crash' }, typicalServer),
  'intro-moves': introAbout(['keys', 'lastMove.share'], (values) => pictureFor(values, 'savings'), [
    crash,
    {
      untilMs: 14_000,
      seconds: 5,
      captions: [
        'others-move',
        'own-keys-move',
        'new-remainders',
        'slots-move',
        'last-bucket',
        'limits-rise',
        'both-move',
        'modulo-moves-more',
      ],
    },
  ]),
  'intro-replicas': introAbout(
    ['holders'],
    () => 'lookup',
    [
      { untilMs: 10_000, seconds: 4.5, captions: ['replicas-in-order', 'replicas-clockwise', 'replicas-everywhere'] },
      { untilMs: 13_000, seconds: 3.2, captions: ['owner-crashes'] },
      {
        untilMs: 18_000,
        seconds: 5,
        captions: ['replicas-placed', 'replica-replaced', 'replica-missing', 'only-replica', 'slots-move'],
      },
    ],
    { action: 'crash', target: 'owner' },
  ),
  // In Redis Cluster, an operator moves slots, and a crash does not.
  'intro-resharding': introAbout(
    ['keys', 'lastMove.share'],
    (values) => pictureFor(values, 'savings'),
    [
      { untilMs: 9000, seconds: 3.7, captions: ['removed'] },
      { untilMs: 14_000, seconds: 5, captions: ['removed-keys-move', 'remaining-keys-move', 'resharded', 'both-move'] },
    ],
    { action: 'remove', target: 'last' },
  ),
} as const;
