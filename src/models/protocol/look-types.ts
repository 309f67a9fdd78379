/** The public types for what a protocol draws. */

export const colors = ['blue', 'gray', 'green', 'yellow', 'red', 'purple', 'gold'] as const;
// prettier-ignore
export const bodies = [
  'rack', 'drums', 'phone', 'orb', 'turntable', 'shelf', 'discs', 'tower', 'funnel', 'cloud', 'gate', 'conveyor',
  'inbox', 'outbox', 'person', 'shop', 'cart-orb', 'coin-orb', 'shelf-orb',
] as const;
export const cargo = ['envelope', 'ticket', 'record', 'card', 'key', 'mug', 'coin', 'receipt'] as const;

export type ProtocolColor = (typeof colors)[number];
export type ProtocolBody = (typeof bodies)[number];
export type ProtocolCargo = (typeof cargo)[number];

export type Text = string | number;

/** One block in front of a node. `null` is an empty slot. */
export type ProtocolCell =
  | Text
  | null
  | undefined
  | { readonly text?: Text | undefined; readonly color?: ProtocolColor | undefined; readonly hollow?: boolean };

/** A thing in front of a node. */
export interface ProtocolItem {
  readonly body: ProtocolCargo;
  /** Written on a `ticket`, `record`, `card` or `receipt`. */
  readonly text?: Text | undefined;
  /** Written under it. */
  readonly caption?: Text | undefined;
  readonly color?: ProtocolColor | undefined;
}

type TableValue = ProtocolCell | boolean;

export interface ProtocolLabel {
  readonly text: Text;
  /** A few characters after the text. If both do not fit, the badge stays. */
  readonly badge?: Text | null | undefined;
  readonly color?: ProtocolColor | undefined;
  /** What the node looks like. Defaults to the body of its role's `shape`. */
  readonly body?: ProtocolBody | undefined;
  /** A log or vector, drawn as blocks in front of the node. */
  readonly cells?: readonly ProtocolCell[] | undefined;
  /** Things that the node has, such as coins or receipts. */
  readonly items?: readonly ProtocolItem[] | undefined;
  /** Shows the node's `clock` as a dial, with its skew in red. */
  readonly clock?: boolean | undefined;
  /** A sentence that points at the node. Only the last node's is shown. */
  readonly callout?: Text | undefined;
  /** Rows of a key and a value. */
  readonly table?:
    | Readonly<Record<string, TableValue>>
    | ReadonlyMap<Text, TableValue>
    | readonly (readonly [Text, TableValue])[]
    | undefined;
  /** Markers on the ring. `at` is a fraction of a turn, clockwise from the top. */
  readonly keys?:
    | readonly { readonly at: number; readonly text?: Text; readonly color?: ProtocolColor | undefined }[]
    | undefined;
}

export type LabelWithoutText = Omit<ProtocolLabel, 'text'> & { readonly text?: Text | undefined };

/** An arrow to or from another node. An id is short for `{ to: id }`, and a missing id draws nothing. */
export type ProtocolLink =
  | string
  | null
  | undefined
  | false
  | (({ readonly to: string | null | undefined } | { readonly from: string | null | undefined }) & {
      readonly text?: Text | undefined;
      readonly color?: ProtocolColor | undefined;
      readonly dashed?: boolean;
      /** Draws it faintly unless the node is selected. */
      readonly background?: boolean;
    });

export interface ProtocolMessageLabel {
  /** Defaults to the message's `type`. */
  readonly text?: Text | undefined;
  readonly color?: ProtocolColor | undefined;
  /** What the message looks like. Defaults to a shape for each type. */
  readonly body?: ProtocolCargo | undefined;
  /** Routine traffic, such as heartbeats, is drawn small and without labels. */
  readonly background?: boolean | undefined;
}
