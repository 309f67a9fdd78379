/** Handles commands from buttons on the page: `commandfor="id"` and `command="--crash"`. */
import type { ReactiveController } from 'lit';
import { authoredOf } from '../playback/authored.ts';
import type { DiagramContext } from '../context.ts';
import { parseCommands } from '../../../story/markup/commands.ts';
import type { Page } from '../page/page.ts';
import type { Session } from '../playback/session.ts';
import { meansAnother } from '../page/find-diagram.ts';
import { loadPart } from '../page/load-part.ts';
import type { Controls, ReadingSteps } from './reading-steps.ts';
import type { SettingValue } from '../../../models/kernel/settings.ts';
import type { Story } from '../../../story/story.ts';

/** A part of the `handle` of a `<ds-slider>`. */
interface SliderValues {
  readonly values: readonly SettingValue[];
  storyFor(value: SettingValue): Story;
}

interface CommandEvent extends Event {
  readonly command?: string;
  readonly source?: HTMLElement | null;
  /** Set by a gesture on something that is only there now, such as a message. */
  readonly isImmediate?: boolean;
}

export class CommandListener<Config extends object, State> implements ReactiveController {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  readonly #buttons: Page['buttons'];
  readonly #steps: ReadingSteps;

  constructor(context: DiagramContext, session: Session<Config, State>, { buttons }: Page, steps: ReadingSteps) {
    this.#steps = steps;
    this.#context = context;
    this.#session = session;
    this.#buttons = buttons;
  }

  hostConnected(): void {
    this.#context.host.addEventListener('command', this.#onCommand);
    this.#buttons.acquire();
    const { host } = this.#context;
    // Blog engines turn `--` into a dash, and browsers ignore custom commands without that prefix.
    const findMute = (): void => {
      const selector = `[commandfor="${CSS.escape(host.id)}"][command]:not([command^="--"])`;
      const button =
        host.id && [...host.ownerDocument.querySelectorAll(selector)].find((each) => !meansAnother(each, host));
      if (button) this.#check(button.getAttribute('command')!);
    };
    if (host.ownerDocument.readyState !== 'loading') findMute();
    else host.ownerDocument.addEventListener('DOMContentLoaded', findMute, { once: true });
  }

  hostDisconnected(): void {
    this.#context.host.removeEventListener('command', this.#onCommand);
    this.#buttons.release();
  }

  readonly #onCommand = (event: Event): void => {
    const { command: text = '', source, isImmediate = false } = event as CommandEvent;
    if (!text.startsWith('--')) return;
    const parsed = parseCommands(text.slice(2));
    if (!parsed.ok) return this.#check(text);
    this.#context.problems.clear('command');
    const onRefused = (): void => this.#check(text);
    const obey = (): void => this.#session.actions.obey(parsed.commands, 'user', onRefused);
    if (!source || !(this.#steps.stepOf(source) ?? source.hasAttribute('data-ds-turn'))) return obey();
    const press = (controls: Controls): void => controls.press(source, parsed.commands, isImmediate, onRefused);
    if (this.#steps.controls) press(this.#steps.controls);
    else this.#steps.loadControls().then(press, obey);
  };

  /** Reports a failed command if it can never succeed. */
  #check(text: string): void {
    loadPart(() => import('../../../story/checks/buttons.ts'))
      .then(async ({ commandProblem, extremesOf, slidersOf }) => {
        const { host } = this.#context;
        const varied = slidersOf<Element & { readonly handle?: SliderValues | null }>(host).flatMap(({ handle }) =>
          handle ? extremesOf(handle.values).map((value) => handle.storyFor(value)) : [],
        );
        const own = [authoredOf(this.#session).story, this.#session.story] as unknown as Story[];
        const phrase = await commandProblem(text, host, [...own, ...varied]);
        if (phrase && this.#context.host.isConnected)
          this.#context.problems.report('command', {
            code: 'bad-action',
            topic: `command ${text}`,
            phrase,
          });
      })
      .catch(() => undefined);
  }
}
