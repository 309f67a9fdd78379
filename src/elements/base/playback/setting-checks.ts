/** Reports the mistakes in a diagram's settings before each render. */
import type { ReactiveController } from 'lit';
import { reportBadChildren, reportBadSettings, reportConflicts } from '../../../story/checks/report-bad-input.ts';
import type { Suggest } from '../../../story/settings/allowed-values.ts';
import type { ResolvedSettings } from '../../../story/settings/resolved-settings.ts';
import type { Phrase } from '../../../story/text/strings.ts';
import type { DiagramContext } from '../context.ts';
import type { SessionState } from './session.contract.ts';
import { loadPart } from '../page/load-part.ts';
import { isOnlyRecording } from '../../../story/settings/saved-tag.ts';

export class SettingChecks<Config extends object, State> implements ReactiveController {
  readonly #context: DiagramContext;
  readonly #session: SessionState<Config, State>;
  /** The settings that the concept last validated. */
  #validated: ResolvedSettings | undefined;
  #meantScenario: Suggest | undefined;

  constructor(context: DiagramContext, session: SessionState<Config, State>) {
    this.#context = context;
    this.#session = session;
  }

  hostUpdate(): void {
    const { problems } = this.#context;
    const { concept, settings } = this.#session.markup.authored;
    reportBadSettings(problems, this.#context.settings, this.#meantScenario);
    if (!this.#meantScenario && settings.bad.some(({ name }) => name === 'scenario')) this.#suggestFigure();
    reportConflicts(problems, settings, concept.strings);
    if (settings !== this.#validated) this.#validate(settings);
  }

  /** The message is useful without a suggestion, so it does not wait for the catalogue. */
  #suggestFigure(): void {
    const context = this.#context;
    this.#meantScenario = () => undefined;
    import('../../../story/checks/meant-figure.ts').then(
      ({ meantScenario }) =>
        reportBadSettings(context.problems, context.settings, (this.#meantScenario = meantScenario)),
      () => undefined,
    );
  }

  /** Reports the concept's validation errors once their messages have loaded. */
  #validate(settings: ResolvedSettings): void {
    const { problems } = this.#context;
    const { concept } = this.#session;
    const { values } = (this.#validated = settings);
    const report = (coming: Promise<readonly Phrase[]> | null | undefined, topic: string, isQuiet?: boolean): void => {
      if (!coming) return reportBadChildren(problems, [], topic, isQuiet);
      coming.then(
        (phrases) => {
          if (this.#validated === settings) reportBadChildren(problems, phrases, topic, isQuiet);
        },
        () => undefined,
      );
    };
    const inFault = () =>
      loadPart(() => import('../../../story/checks/fault.ts')).then(({ faultProblems }) =>
        faultProblems(concept, settings),
      );
    report(settings.textOf('fault') ? inFault() : null, 'fault');
    report(concept.scripted?.ignored(settings.written.values), 'ignored', true);
    report(isOnlyRecording(settings) ? null : concept.validate?.(values, (name) => settings.textOf(name)), 'system');
  }
}
