/** The stories of tags that set a partition, pre-vote, learners or timings. */
import type { Scenario } from '../../../models/kernel/scenario.ts';
import { completed } from '../../../models/kernel/sides.ts';
import { actAt, storyboardOf, withValues } from '../../../models/kernel/storyboard.ts';
import { clusterConfig, serverIds } from '../../../models/raft-cluster/config.ts';
import { failover, intro, luckFrom, timingOf } from './intro.ts';

type Fit = NonNullable<Scenario['fit']>;

const tell = storyboardOf('raft-cluster');

/** Each side holds an election, and the side that wins one commits a write. */
const partition: Fit = (values) => {
  const config = clusterConfig(values);
  const { nodes: servers } = config;
  const { hop, round, low, election } = timingOf(config);
  const voters = serverIds({ nodes: servers, learners: 0 });
  // The first and the last server stand at the back, where the client's line crosses no log.
  const fromBack = servers > 3 ? ['n1', ...voters.slice(1).reverse()] : voters;
  const sides = completed(config.partition, voters).map((side) => fromBack.filter((id) => side.includes(id)));
  const quorum = Math.floor(servers / 2) + 1;
  const winner = sides.find(({ length }) => length >= quorum)?.[0];

  const asked = low - 0.001;
  const elected = asked + election + hop / 2;
  const retries = config.loss > 0 ? 3 * round : 0;
  const confirmed = elected + (winner ? 5.5 * hop + retries : 0);

  return {
    actions: [
      // Only one server of each side times out, so that no seed splits the vote.
      actAt(asked, 'align-timers'),
      ...sides.flatMap(([first]) => (first ? actAt(asked, 'timeout', first) : [])),
      ...luckFrom(asked, config),
      ...(winner ? [actAt(elected + hop, 'write', undefined, { node: winner })] : []),
    ],
    stillMs: confirmed + hop / 4,
    // A busy client would jump from side to side while it looks for the leader.
    picture: !winner ? 'failover' : config.clientRate > 0 ? 'logs' : 'writes',
    ...withValues(
      { servers, quorum },
      tell(0, [
        { untilMs: asked, seconds: 5.3, captions: ['needs-quorum'] },
        { untilMs: elected, seconds: 3.6, captions: ['asks', 'sides-ask'] },
        { untilMs: confirmed, seconds: 5, captions: ['side-elects'] },
        { untilMs: confirmed + hop / 2, seconds: 4.5, captions: ['side-commits', 'no-side'] },
      ]),
    ),
  };
};

/** A follower is cut off for two election timeouts, and returns just as its next one runs out. */
const rejoin: Fit = (values) => {
  const config = clusterConfig(values);
  const { hop, round, high, election } = timingOf(config);
  const node = `n${config.nodes}`;

  // A ring has long rails, which would look empty with one entry.
  const writes = (config.nodes > 3 ? [1, 2] : []).map(() => actAt(election, 'write', undefined, { node: 'n1' }));
  const open = election + 3 * round;
  const cut = open + round;
  const heal = cut + 2 * high;
  const refused = heal + 2.5 * hop;

  return {
    actions: [
      actAt(0, 'timeout', 'n1'),
      ...writes,
      ...luckFrom(0, config),
      actAt(cut, 'cut', node),
      actAt(heal, 'heal'),
      actAt(heal, 'timeout', node),
    ],
    stillMs: refused + round,
    ...tell(
      open,
      [
        { untilMs: cut, seconds: 5.2, captions: ['leads', 'asks-first'] },
        { untilMs: cut + high, seconds: 3.4, captions: ['cut-off'] },
        { untilMs: heal, seconds: 4.9, captions: ['keeps-term'] },
        { untilMs: refused, seconds: 4.5, captions: ['returns'] },
        { untilMs: refused + round, seconds: 0.8, captions: [] },
        { untilMs: refused + round + hop, seconds: 5.2, captions: [config.preVote ? 'rejoined' : 'disrupted'] },
      ],
      { node, n5: node },
    ),
  };
};

const helpedFailover: Fit = (values) => failover(clusterConfig(values), true);

const base = { ...intro, facts: ['leader', 'term'] };

export const subjectIntros = {
  'intro-failover': { ...base, fit: helpedFailover },
  'intro-partition': {
    ...base,
    settings: { ...intro.settings, partition: 'n1,n2|rest', show: 'sides' },
    fit: partition,
  },
  'intro-rejoin': { ...base, settings: { ...intro.settings, show: 'sides,rejoined' }, picture: 'terms', fit: rejoin },
};
