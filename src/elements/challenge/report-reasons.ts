import { excerpt } from '../../models/kernel/grammar.ts';
import type { Finding } from '../../story/checks/finding.ts';
import type { Problems } from '../base/checks/problems.ts';
import { isReadersRun } from '../base/playback/authored.ts';
import type { Game } from './game.ts';

/** Reports the first mistake in a challenge's reasons. */
export function reportReasons(problems: Problems, game: Game, [problem]: readonly Finding[]): void {
  // The reader's moves may have removed what a reason names.
  if (isReadersRun(game.source.parts.session)) return;
  if (!problem) return problems.clear('reasons');
  const { element, attribute = '', phrase } = problem;
  const value = excerpt(element.getAttribute(attribute) ?? '');
  const topic = `${attribute} ${value}`;
  problems.report('reasons', { code: 'bad-attribute', topic, attribute, value, phrase });
}
