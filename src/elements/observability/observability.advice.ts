/** What `check` and the editor tell an author about the attributes of `<ds-observability>`. */
import { callersOf } from '../../models/observability/topology.ts';
import { quoted } from '../../scene/escape.ts';
import type { AdviceRules, AdvisedTag, IdleRule, SettingNote } from '../../story/checks/advice-rules.ts';
import { startRun } from '../../story/story.ts';
import { parseNames } from '../../story/text/node-names.ts';

const idle: IdleRule[] = [
  {
    idle: ['tailSampling'],
    under: { sampling: [0] },
    because: 'no trace reaches the collector',
    cure: { sampling: 1 },
  },
];

/** A plain list in `names` renames the default services, but does not choose how many there are. */
function namesOfServices({ concept, story, settings, isWritten }: AdvisedTag): SettingNote | undefined {
  const names = parseNames(String(settings.written.get('names'))).inOrder;
  // In a story or a list of services that the author chose, the other services are meant to stay.
  if (!settings.introduction || isWritten('services') || names.length < 2) return undefined;

  const { state } = startRun(story).timeline;
  // The last node is the collector.
  const shown = concept.nodes(state).slice(0, -1).map(story.nameOf.at(state).former);
  const kept = shown.slice(names.length);
  // A gap keeps a service on purpose, and a name that no node takes has its own warning.
  if (kept.length === 0 || !names.every((name) => shown.includes(name))) return undefined;

  const cure = `Write services=${quoted(names.join(', '))} instead`;
  return { name: 'names', text: `only renames the first services, and keeps ${kept.join(', ')}. ${cure}` };
}

/** Points an author who writes `labels` to the scenario about cardinality, because no introduction is about it. */
function labelCounts({ settings, isWritten }: AdvisedTag): SettingNote | undefined {
  if (!settings.introduction || !isWritten('labels')) return undefined;

  const cure = 'To show how one more label multiplies the series, write scenario="cardinality-explosion" instead';
  return { name: 'labels', text: `is in the subtitle, but this story is not about cardinality. ${cure}` };
}

export const advice: AdviceRules = { idle, usualCallers: callersOf, notes: [namesOfServices, labelCounts] };
