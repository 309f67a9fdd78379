/** The settings that a diagram's menu offers to its reader. */
import type { SettingValue } from '../models/kernel/settings.ts';
import type { StringId } from '../languages/words.ts';

interface Offered<Id extends string> {
  /** Its property name. */
  readonly name: string;
  readonly label: Id;
  /**
   * Its effect shows at once, as that of a rate does, so it always applies to the running system. Any other setting
   * replays a tag's story, until the reader has made a fault or a request.
   */
  readonly showsAtOnce?: true;
  /** The value in force, if an action can change it without changing the setting. */
  readonly value?: SettingValue;
}

/** A number or a duration, which the reader changes with a slider. */
export interface MainSlider<Id extends string = StringId> extends Offered<Id> {
  /** The slider's stops, in ascending order. The value in force becomes a stop too. */
  readonly values: readonly number[];
  /** Words for a value, such as "6 per second". Without them, the value is written as `<ds-slider>` writes it. */
  readonly say?: (value: number) => string | undefined;
}

/** A setting with a few named values. */
export interface MainChoice<Id extends string = StringId> extends Offered<Id> {
  readonly choices: readonly (readonly [value: SettingValue, label: Id])[];
}

export type MainSetting<Id extends string = StringId> = MainSlider<Id> | MainChoice<Id>;
