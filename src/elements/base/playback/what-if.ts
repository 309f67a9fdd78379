/**
 * Lets the reader of a tag ask what would have happened with another value, with the switch in its bar or a setting in
 * its menu. A figure's switch varies one run at fixed times, but a tag's plot must be fitted to each value.
 */
import type { SettingValue } from '../../../models/kernel/settings.ts';
import type { SettingValues } from '../../../story/concept.ts';
import type { SubjectQuestion } from '../../../story/figure/subject-question.ts';
import type { MainSetting } from '../../../story/main-setting.ts';
import type { ResolvedSettings } from '../../../story/settings/resolved-settings.ts';
import type { DiagramContext } from '../context.ts';
import { fire } from '../events.ts';
import type { SwitchView } from '../view-model.ts';
import type { Actions } from './actions.ts';
import type { SessionState } from './session.contract.ts';
import { openingMoment } from '../../../story/opening.ts';

type Session<Config extends object, State> = SessionState<Config, State> & {
  readonly actions: Actions<Config, State>;
};

const argumentsOf = (name: string, value: SettingValue) => ({ name, value: value === Infinity ? 'never' : value });

export class WhatIf<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  /** The switch keeps its two values while the reader moves between them. */
  #asked: { readonly question: SubjectQuestion; readonly key: string } | undefined;
  #compared: { readonly settings: ResolvedSettings; readonly differs: boolean } | undefined;

  constructor(context: DiagramContext, session: Session<Config, State>) {
    this.#context = context;
    this.#session = session;
  }

  /** Whether the diagram plays the story that its attributes chose. */
  get #playsSubject(): boolean {
    const { concept, settings, violation } = this.#session;
    return Boolean(concept.subjects && settings.introduction && settings.mode === 'standalone' && !violation);
  }

  /** Synchronized diagrams are a comparison already, which would be lost if one of them went its own way. */
  get isOffered(): boolean {
    return this.#playsSubject && !this.#session.isSynced && !this.#session.actions.readonly;
  }

  #questionFor(settings: ResolvedSettings): SubjectQuestion | undefined {
    const ask = this.#session.concept.questions?.[String(settings.get('scenario'))];
    const question = ask?.(settings.values, (name) => settings.textOf(name) !== null);
    return question && settings.get('fault') && this.#changesNodes(settings, question) ? undefined : question;
  }

  /** The author's fault may then have no target in the other position. */
  #changesNodes(settings: ResolvedSettings, { name, values }: SubjectQuestion): boolean {
    const { concept } = this.#session;
    const nodesWith = (value: SettingValue): string => {
      const varied = { ...settings, values: { ...settings.values, [name]: value } };
      return concept.nodes(openingMoment(concept, varied, this.#context.language.text, false).state).join();
    };

    if (this.#compared?.settings !== settings)
      this.#compared = { settings, differs: new Set(values.map(nodesWith)).size > 1 };
    return this.#compared.differs;
  }

  /** The author's question. If the reader has chosen a third value or another subject, the one that goes with that. */
  get #question(): SubjectQuestion | undefined {
    const { settings: shown, markup } = this.#session;
    const authored = markup.authored.settings;
    const keyOf = ({ name }: SubjectQuestion): string => `${shown.get('scenario')} ${authored.get(name)}`;
    const fits = (question: SubjectQuestion | undefined): boolean =>
      question?.values.includes(shown.get(question.name)) === true;

    const last = this.#asked;
    if (last && markup.retelling && last.key === keyOf(last.question) && fits(last.question)) return last.question;

    const candidates = authored.get('scenario') === shown.get('scenario') ? [authored, shown] : [shown];
    const question = candidates.map((settings) => this.#questionFor(settings)).find(fits);
    this.#asked = question && { question, key: keyOf(question) };
    return question;
  }

  /** Null if the story has no question, or the author has written their own. */
  get switch(): SwitchView | null {
    const session = this.#session;
    const question = this.isOffered && !session.children.question && this.#question;
    if (!question) return null;

    const { text } = this.#context.language;
    const { name, values } = question;
    return {
      label: text(question.label),
      labels: question.say ? values.map((value) => question.say!(value, text)) : null,
      position: values.indexOf(question.inForce?.(session.state) ?? session.inForce(name)),
      subject: { name, hidesLabel: question.hidesLabel === true },
      choose: (position) => this.#replay(name, { [name]: values[position]! }),
    };
  }

  /** Takes a value from the menu. Returns true if the story plays again with it. */
  choose({ name, showsAtOnce }: Pick<MainSetting, 'name' | 'showsAtOnce'>, value: SettingValue): boolean {
    const { settings, actions, run, hasExperiment } = this.#session;
    const isLive = settings.specs.get(name)?.change === 'live';
    if (isLive && (showsAtOnce || hasExperiment || !this.#playsSubject)) {
      actions.act('set', undefined, argumentsOf(name, value), 'user');
      return false;
    }

    const values: { [name: string]: SettingValue } = {};
    // A setting that cannot change live restarts the reader's experiment, whose other settings stay. A mere "what if?"
    // leaves them out, because a changed rate could spoil the story.
    for (const { action, args } of isLive ? [] : run.readerActions)
      if (action === 'set') values[String(args?.['name'])] = run.settings[String(args?.['name'])]!;
    return this.#replay(name, { ...values, [name]: value });
  }

  /** Returns false if the page rejects the change, as it can reject any change to a live setting. */
  #replay(name: string, values: SettingValues): boolean {
    const session = this.#session;
    const { host } = this.#context;
    const value = values[name]!;
    const isLive = session.settings.specs.get(name)?.change === 'live';
    if (isLive && !fire(host, 'ds-act', { action: 'set', args: argumentsOf(name, value), by: 'user' })) return false;

    const question = this.#playsSubject ? this.#question : undefined;
    const isOnSwitch = question?.name === name && question.values.includes(value) && !question.changesSubject;
    session.markup.retell({ name, values, isOnSwitch });
    const chosen = Object.entries({ ...session.reader.retelling?.values, ...values });
    session.restartFor((saved) => chosen.every(([each, its]) => saved.settings[each] === its));
    session.clock.replay('outcome');
    fire(host, 'ds-change', { name, value });
    return true;
  }
}
