/** In the preview's frame: finds the `fault` that repeats what the author has tried on a picture. */
import { roleOf } from '../../../models/kernel/action-table.ts';
import { takeOver } from '../../../models/kernel/model.ts';
import type { Diagram } from '../../../preview/story-lines.ts';
import { diagramAt, figureOf } from '../../preview/frame/figures.ts';
import { emit } from '../../preview/frame/port.ts';
import { shortForm } from './short-form.ts';
import { askedTime } from '../../../story/settings/time.ts';

declare module '../../preview/messages.ts' {
  interface PreviewEvents {
    /** The actions in the run of the figure with this index may have changed. */
    tried: number;
  }
}

type Session = Diagram['engine']['session'];

/** Whether `fault` can go on the tag without replacing or displacing anything that its author has written. */
function hasRoomForFault({ concept, settings, children, isSynced }: Session): boolean {
  const hasTimes =
    children.actions.length > 0 ||
    children.notes.some(({ beforeEnding }) => beforeEnding === undefined) ||
    askedTime(settings) !== undefined ||
    settings.textOf('until') !== null;
  const hasFault = !/^(?:none)?$/i.test(settings.textOf('fault')?.trim() ?? '');

  return concept.usualFaults !== undefined && settings.mode === 'standalone' && !isSynced && !hasTimes && !hasFault;
}

/** Whether the built-in story had broken nothing yet. Its faults are actions, a scheduled cut or settings. */
const wasHealthy = ({ concept, run }: Session, ms: number): boolean =>
  !run.actions.some((each) => each.by !== 'user' && each.timeMs <= ms && roleOf(concept.model, each) === 'fault') &&
  !(Number(run.settings['partitionAt']) <= ms) &&
  !run.scenario?.faultSettings;

export async function triedFault(figure: number): Promise<string | undefined> {
  const { session } = (await diagramAt(figure)).engine;
  if (!hasRoomForFault(session) || session.varied || session.restored) return undefined;

  const actions = session.run.actions.filter(({ by, action }) => by === 'user' && action !== takeOver.action);
  return actions[0] && wasHealthy(session, actions[0].timeMs) ? shortForm(session.concept.model, actions) : undefined;
}

function report({ target }: Event): void {
  const figure = figureOf(target as Node);
  // `ds-act` fires before its action has run.
  if (figure >= 0) queueMicrotask(() => emit('tried', figure));
}

// Replay, which discards the actions, is a seek.
for (const type of ['ds-act', 'ds-change', 'ds-seek']) addEventListener(type, report, true);
