/**
 * The question that a tag's story answers, for the switch in its bar. An element lists these in `stories/questions.ts`,
 * apart from its subjects, because the first picture needs none of them.
 */
import type { SettingValue } from '../../models/kernel/settings.ts';
import type { StringId } from '../../languages/words.ts';
import type { IsWritten } from '../settings/subject.ts';
import type { Translate } from '../text/strings.ts';

export interface SubjectQuestion<Id extends string = StringId> {
  /** The property name of the setting that it varies. */
  readonly name: string;
  readonly label: Id;
  /** The tag's value and the most telling other one, in the order of the switch. The story must end with either. */
  readonly values: readonly [SettingValue, SettingValue];
  /** Words for a value. Without them, the two values are off and on. */
  say?(value: SettingValue, text: Translate<Id>): string;
  /** The words of its values are clear without the label, which only a screen reader then gets. */
  readonly hidesLabel?: true;
  /** The story is not about this setting, so the switch leads to the one that is, as a choice in the menu does. */
  readonly changesSubject?: true;
  /** The value in force, if an action can change it without changing the setting. */
  inForce?(state: unknown): SettingValue;
}

/** By scenario. A story that depends on no single setting has no question. */
export interface SubjectQuestions<Settings, Id extends string = StringId> {
  readonly [scenario: string]: {
    ask(settings: Settings, isWritten: IsWritten): SubjectQuestion<Id> | undefined;
  }['ask'];
}

/** The usual comparison, followed by the tag's value. If the tag has the usual value itself, `other` takes its place. */
export const against = <Value>(usual: Value, own: Value, other: Value): [Value, Value] => [
  usual,
  own === usual ? other : own,
];

export const asNumber = (value: SettingValue, text: Translate<never>): string =>
  text('{value}', { value: Number(value) });
