/** What a concept says beside its picture, as plain data: facts, cards, the status sentence, the table and inspectors. */
import type { Role } from '../scene/picture.ts';
import type { Field } from './text/format.ts';

/** One position of a log in a card. */
export interface Cell {
  /** `solid`: committed. `hollow`: uncommitted. `conflict`: to be overwritten. `dot`: empty entry. `free`: unused. */
  readonly state: 'solid' | 'hollow' | 'conflict' | 'dot' | 'free';
  /** The digit on it, which is the term. */
  readonly text: string;
  /** Tint 1–6 (`--ds-term-n`); 0 = neutral. */
  readonly tint: number;
}

/** A short fact: `Leader S1`. The first two are shown as headline numbers if there is room. */
export interface Fact {
  readonly label: string;
  readonly value: string;
  /** Secondary text: `of 7 · needs 3 of 5`. */
  readonly note?: string;
  readonly role?: Role;
  /**
   * It shows what a fault or a change has done, although it has no warning colour, so a tag keeps it in view. The `main`
   * effect also outranks a warning.
   */
  readonly effect?: 'main' | 'side';
}

/** A card of the readout column (container ≥ 861 px). */
export type Card =
  | { readonly kind: 'facts'; readonly facts: readonly Fact[] }
  | {
      readonly kind: 'bars';
      readonly title: string;
      readonly note?: string;
      readonly rows: readonly {
        readonly label: string;
        readonly role: Role;
        readonly share: number;
        readonly mark?: number;
        /** Where the bar starts, 0–1. Defaults to 0. */ readonly from?: number;
        /** De-emphasizes the row. */ readonly dim?: boolean;
        readonly value: string;
      }[];
    }
  /** A histogram with marker lines. Column heights and marker positions are fractions, 0–1. */
  | {
      readonly kind: 'columns';
      readonly title: string;
      readonly note?: string;
      readonly role: Role;
      readonly columns: readonly { readonly share: number; readonly dot?: Role }[];
      readonly marks: readonly { readonly at: number; readonly label: string }[];
      readonly axis: readonly string[];
      readonly spoken: string;
    }
  /** Short lines, as in a log. */
  | {
      readonly kind: 'lines';
      readonly title: string;
      readonly rows: readonly {
        readonly role: Role;
        readonly time: string;
        readonly strong: string;
        readonly rest: string;
      }[];
    }
  | {
      readonly kind: 'lanes';
      readonly title: string;
      readonly rows: readonly {
        readonly id: string;
        readonly label: string;
        readonly cells: readonly Cell[];
        readonly dim: boolean;
      }[];
    }
  | {
      readonly kind: 'text';
      readonly title: string;
      readonly strong: string;
      readonly role?: Role;
      readonly rest: string;
    };

/** What is happening and why, in one or two sentences: the bold part, then the reason. Plain text. */
export interface Sentence {
  readonly strong: string;
  readonly rest: string;
  /** Stays visible under a caption that began at or before `untilMs`, although captions replace the sentence. */
  readonly kept?: { readonly text: string; readonly untilMs: number };
  /** Stands for the faults and takeovers in it. When it changes, a story with `fault` announces the new sentence. */
  readonly news?: string;
}

/** The same facts as the picture, for the data table. */
export interface Table {
  readonly caption: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** The columns from this index on hold a program's own data, which is not printed. */
  readonly rawFrom?: number;
}

/** Content of the inspector for a node, link or message. */
export interface Inspection<Action extends string = string> {
  readonly title: string;
  /** The most telling ones come first, because only four of a node's are in sight. */
  readonly fields: readonly Field[];
  /** The actions to offer, by `ActionSpec.action`. */
  readonly actions: readonly Action[];
  /** Null if the actions take no target. Defaults to the inspected item. */
  readonly target?: null;
}
