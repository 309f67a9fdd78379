/** Reports mistakes in the `when`, `readout` and switch that an author wrote. A built-in figure loads no check. */
import { reportBadChildren } from '../../story/checks/report-bad-input.ts';
import type { Story } from '../../story/story.ts';
import { authoredOf } from './playback/authored.ts';
import { whenIdle } from './checks/when-idle.ts';
import type { DiagramContext } from './context.ts';
import { loadPart } from './page/load-part.ts';
import type { Session } from './playback/session.ts';
import { hasWaits } from '../../story/markup/placed-children.ts';

export function watchFigureMarkup<Config extends object, State>(
  context: DiagramContext,
  session: Session<Config, State>,
): void {
  const { host, problems, changes } = context;
  let checked = '[]';

  async function check(key: string): Promise<void> {
    await whenIdle(context);
    const { figureProblems } = await loadPart(() => import('../../story/checks/figure-markup.ts'));
    const authored = authoredOf(session);
    const found = await figureProblems(host, authored, {
      ...authored.story,
      recipe: session.markup.authored.recipe,
    } as Story);
    const phrases = found.map(({ phrase }) => phrase);
    if (key === checked) reportBadChildren(problems, phrases, 'figure markup');
  }

  changes.listen((change) => {
    if (change === 'frame' || change === 'events') return;
    const { children, settings: authored } = authoredOf(session);
    const { question, notes, actions, waits } = children;
    // Whether an event comes depends on the whole story.
    const awaited = hasWaits(children) && [
      actions,
      waits,
      ['seed', ...Object.keys(session.concept.settings)].map((name) => authored.get(name)),
    ];
    const written = [question, awaited, authored.get('readout'), ...notes.map(({ when }) => when)].filter(Boolean);
    const key = JSON.stringify(written);
    if (key === checked) return;
    checked = key;
    if (written.length === 0) problems.clear('figure markup');
    // The visible run already reports model and network errors.
    else check(key).catch(() => undefined);
  });
}
