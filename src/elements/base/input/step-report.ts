/**
 * Tells a screen reader what the picture shows once a step that the reader replayed or varied has played. The diagram is
 * many paragraphs away, and going there would make other steps current. Loaded on first use.
 */
import { pointSelector, targetOf } from '../../../story/markup/parse-step.ts';
import { idsNamed } from '../../../story/picture/subjects.ts';
import type { DiagramContext } from '../context.ts';
import type { Session } from '../playback/session.ts';
import type { Stage } from '../stage/stage.ts';
import { factsInWords } from '../ui/steady-text.ts';
import type { ViewModel } from '../view-model.ts';

interface Reported<Config extends object, State> {
  readonly context: DiagramContext;
  readonly session: Session<Config, State>;
  readonly stage: Stage<Config, State>;
  readonly view: ViewModel;
}

/** For each diagram, what cancels the report that it is waiting to make. */
const waiting = new WeakMap<DiagramContext, () => void>();

/** The name and state of each node that the step's words point to. */
function pointedNodes<Config extends object, State>({ session, stage }: Reported<Config, State>, step: Element) {
  const picture = stage.shots.picture();
  const words = [...step.querySelectorAll<HTMLElement>(pointSelector)];
  const ids = new Set(words.flatMap((word) => (picture ? idsNamed(targetOf(word), picture, session.naming).ids : [])));
  return [...ids].flatMap((id) => stage.places.find((place) => place.id === id)?.name ?? []);
}

/** Empty until the trail has been traced and drawn. */
function trailInWords({ host, language }: DiagramContext): string {
  const items = [...host.shadowRoot!.querySelectorAll('.trail li')].map((item) =>
    item.textContent.replace(/\s+/g, ' ').trim(),
  );
  return items.length > 0
    ? factsInWords([{ label: language.text('trail.heading'), value: items.join('; ') }], language.text)
    : '';
}

/** What the step's own commands did. */
function actionsInWords<Config extends object, State>(session: Session<Config, State>, index: number): string[] {
  if (!session.step?.commands.length) return [];
  const { atMs } = session.plan.steps[index]!;
  const { descriptions, run } = session;
  const events = run.events(atMs, atMs + 0.001).filter(({ timeUs }) => timeUs === Math.round(atMs * 1000));
  return events.slice(-8).map((event) => descriptions.describe(event));
}

export function reportStep<Config extends object, State>(parts: Reported<Config, State>, step: Element): void {
  const { context, session, view } = parts;
  const { stepDriver, clock } = session;
  const { index } = stepDriver;
  let hasSpoken = false;
  let frame = 0;

  function report(): void {
    if (!stepDriver.isInStep || stepDriver.index !== index) return stop();
    const isPlaying = clock.playing && stepDriver.holdMs < Infinity;
    if (isPlaying || clock.underway || session.nowMs < session.plan.steps[index]!.restMs) return;
    const trail = trailInWords(context);
    const { strong, rest } = view.sentence;
    // The trail names the same nodes.
    const details = trail || pointedNodes(parts, step).join('; ');
    const words = hasSpoken
      ? [trail]
      : [...actionsInWords(session, index), strong, rest, factsInWords(view.lesson.readouts ?? [], view.text), details];
    context.announcer.answer(words.filter(Boolean).join(' '), false);
    hasSpoken = true;
    // A long trace ends later.
    if (trail || !session.usesTrail) stop();
  }

  /** The nodes and the trail are read from the picture, which the next frame draws. */
  function afterDrawing(): void {
    frame ||= requestAnimationFrame(() => {
      frame = requestAnimationFrame(() => {
        frame = 0;
        report();
      });
    });
  }

  function stop(): void {
    unlisten();
    cancelAnimationFrame(frame);
  }

  waiting.get(context)?.();
  waiting.set(context, stop);
  const unlisten = context.changes.listen(afterDrawing);
  afterDrawing();
}
