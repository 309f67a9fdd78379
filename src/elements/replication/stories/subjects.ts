/** Chooses the story of a tag from its attributes, and the servers that it needs. */
import { isPeerMode } from '../../../models/replication/peers/config.ts';
import type { settings as table } from '../../../models/replication/settings.ts';
import type { SettingValues, ValuesOf } from '../../../story/concept.ts';
import { namedNodes } from '../../../story/settings/named-nodes.ts';
import type { IsWritten, Subject } from '../../../story/settings/subject.ts';
import { nodeKinds } from '../node-kinds.ts';

type Settings = ValuesOf<typeof table>;

const hasStandbys = ({ mode, replicas }: Settings): boolean => !isPeerMode(mode) && replicas > 0;

export const subjects: readonly Subject<Settings>[] = [
  { about: ['mode'], when: ({ mode, replicas }) => mode === 'multi-leader' && replicas > 1, scenario: 'intro-leaders' },
  { about: ['mode'], when: ({ mode, replicas }) => mode === 'leaderless' && replicas > 1, scenario: 'intro-quorums' },
  {
    about: ['readFrom'],
    when: (settings) => hasStandbys(settings) && settings.readFrom !== 'primary' && settings.failover === 'manual',
    scenario: 'intro-reads',
  },
  { about: ['mode', 'acks'], when: hasStandbys, scenario: 'intro-acks' },
];

/** The settings that rely on the default number of replicas, or that `intro` would change. */
const reliant = ['acks', 'standbys', 'latency', 'flushTime', 'applyTime', 'writeRate'];

const isPair = ({ mode }: Settings, isWritten: IsWritten): boolean =>
  (mode === 'async' || mode === 'sync') && !reliant.some(isWritten);

export function intro(settings: Settings, isWritten: IsWritten): string {
  // Only this plot explains the wait for an automatic failover, and writes the author's key.
  if (hasStandbys(settings) && (settings.failover === 'auto' || settings.initial)) return 'intro-acks';

  return isPair(settings, isWritten) ? 'intro' : 'intro-custom';
}

/** The latency of each replica, where a story needs them to differ. */
const distances = ['50ms', '100ms', '150ms', '200ms', '250ms'];

export function implied(settings: Settings, isWritten: IsWritten, scenario: string): SettingValues {
  // The primary comes first in a list, and is Server 1.
  const { listed, highest } = namedNodes(settings, nodeKinds);
  const named = Math.max(1, listed - 1, highest(/^r(\d)$/), highest(/^server (\d)$/) - 1);
  const replicas =
    isPair(settings, isWritten) && !isWritten('replicas') ? Math.min(named, settings.replicas) : settings.replicas;

  // At equal distances, waiting for one replica would take as long as waiting for all.
  const isSpread = replicas > 1 && (scenario === 'intro-acks' || scenario === 'intro-reads');
  return { replicas, ...(isSpread && { latency: distances.slice(0, replicas).join(' ') }) };
}
