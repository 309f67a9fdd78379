/** Tells the kinds that a flowchart's words or its author's tags give from those that are guessed. */
import type { LinkConfig, NodeConfig } from '../../models/system/config.ts';
import { isKindGuessed } from '../../models/system/verdicts/traffic.ts';
import { roleWord } from '../../story/text/role-words.ts';
import { systemOf } from './description.ts';
import { roleOfKind } from './drawing/bodies.ts';
import type { SystemMoment } from './system.types.ts';

/** The kind of a part, marked as a guess. Undefined if its name, its shape or the author says it. */
export function guessedKind({ settings, text }: SystemMoment, part: NodeConfig): string | undefined {
  if (!isKindGuessed(systemOf(settings).source.nodes.get(part.id))) return undefined;
  return text('system.guess.default', { kind: text(roleWord(roleOfKind(part))) });
}

export function isKindSaid({ settings }: SystemMoment, { id }: LinkConfig): boolean {
  const { inferred, attributes = {} } = systemOf(settings).source.links.get(id) ?? {};
  return !inferred || inferred.isSaid || 'kind' in attributes;
}
