/** The public types of `defineProtocol()`. */
import type {
  LabelWithoutText,
  ProtocolCell,
  ProtocolColor,
  ProtocolLabel,
  ProtocolLink,
  ProtocolMessageLabel,
  Text,
} from './look-types.ts';
import type { InferredRoles, RoleState, SharedState, Untyped } from './role-types.ts';

export * from './look-types.ts';
export type { Untyped } from './role-types.ts';

/** The long form of a setting. */
export interface ProtocolSettingOptions {
  /** Determines the type: `3`, `0.5`, `'200ms'`, `'10%'`, `'text'`, `false`, or keywords such as `['push', 'pull']`. */
  readonly default: number | string | false | readonly string[];
  readonly min?: number | string;
  readonly max?: number | string;
  /** Set to `false` to allow fractions when the default and limits are whole numbers. */
  readonly integer?: boolean;
  /** Applies changes to the running protocol instead of restarting it. */
  readonly live?: boolean;
}

/** Settings by camelCase name. Each becomes an attribute and a property. */
export type ProtocolSettings = Readonly<Record<string, ProtocolSettingOptions | ProtocolSettingOptions['default']>>;

type ValueOf<Setting> = Setting extends { readonly default: infer Default }
  ? ValueOf<Default>
  : Setting extends readonly (infer Keyword)[]
    ? Keyword
    : Setting extends number | `${number}${'ms' | 's' | 'min' | 'h' | '%'}`
      ? number
      : Setting extends boolean
        ? boolean
        : string;

type ValuesOf<Settings> = { -readonly [Name in keyof Settings]: ValueOf<Settings[Name]> };

/** Current values. Durations are in milliseconds, and percentages are between 0 and 1. */
export type ProtocolSettingValues<Settings> = Record<'nodes' | 'latency' | 'jitter' | 'loss', number> &
  ValuesOf<Settings>;

export type ProtocolConfig = Readonly<ProtocolSettingValues<object>> & Readonly<Record<string, unknown>>;

/** Plain data with a `type`. Annotate the `message` parameter of `onMessage` to use a stricter type. */
export type ProtocolMessage = { readonly type: string; readonly [field: string]: Untyped };

export const units = ['count', 'number', 'share', 'ms', 'text', 'node', 'boolean'] as const;
export const shapes = ['server', 'client', 'database'] as const;
export const layouts = ['ring', 'row', 'tree', 'grid'] as const;
export const faultKinds = [
  'crash',
  'cut',
  'freeze',
  'slow',
  'drop',
  'delay',
  'duplicate',
  'skew',
  'timeout',
  'join',
  'leave',
] as const;

/** The node fields available to every function. */
export interface ProtocolNodeIdentity<Settings = object> {
  /** `n1`, `n2`, … */
  readonly id: string;
  /** 0 for `n1`, 1 for `n2`, … */
  readonly index: number;
  /** A key of `roles`, or `'node'` if the protocol has none. */
  readonly role: string;
  /** The ids of all nodes, including this one. */
  readonly all: string[];
  /** The ids of the other nodes. */
  readonly peers: string[];
  /** Returns the ids of the nodes with the given role. */
  readonly ids: (role: string) => string[];
  /** True if the node joined during the run. */
  readonly joined: boolean;
  readonly settings: Readonly<ProtocolSettingValues<Settings>>;
  /** Simulated time in milliseconds. */
  readonly now: number;
  /** The node's own clock: `now` plus its skew. */
  readonly clock: number;
}

/** The information available to a node before it has any state. */
export interface ProtocolNodeInfo<Settings = object> extends ProtocolNodeIdentity<Settings> {
  /** A seeded random number from 0 up to, but not including, 1. */
  random(): number;
  /** A random item, or `undefined` if the array is empty. */
  pick<Item>(items: readonly Item[]): Item;
}

export interface ProtocolMarkOptions {
  readonly color?: ProtocolColor | undefined;
  /** Marks with the same name are joined by a line, such as the cut of a snapshot. */
  readonly join?: string | undefined;
}

/** A node inside a handler. It is valid only until the handler returns. */
export interface ProtocolNode<
  State = object,
  Message = ProtocolMessage,
  Settings = object,
> extends ProtocolNodeInfo<Settings> {
  state: State;
  /** Sends a copy of the message to one node or several. */
  send(to: string | readonly string[], message: Message): void;
  /** Calls `onTimer` once, after a number of milliseconds or a duration such as `'2s'`. Replaces a timer with the same name. */
  setTimer(name: string, delay: number | string): void;
  clearTimer(name: string): void;
  /** Shows a sentence and announces it to screen readers. */
  log(sentence: string): void;
  /** Puts a dot on the node's lifeline in the sequence diagram. */
  mark(text?: string | number, options?: ProtocolMarkOptions): void;
  /** Starts an operation, which is a bar in the sequence diagram and an entry in the history. Returns its id. */
  begin(name: string, input?: unknown): number;
  /** Finishes an operation. Defaults to the one that this node began last. */
  end(output?: unknown, id?: number): void;
}

/** A read-only node, as labels, readouts and invariants see it. */
export interface ProtocolNodeView<State = object, Settings = object> extends ProtocolNodeIdentity<Settings> {
  readonly state: Readonly<State>;
  /** False between a crash and the recovery. */
  readonly up: boolean;
}

/** An operation between `node.begin()` and `node.end()`. Times are in milliseconds. */
export interface ProtocolOperation {
  readonly id: number;
  readonly node: string;
  readonly name: string;
  readonly input: Untyped;
  readonly output: Untyped;
  readonly start: number;
  /** Null until the operation ends. */
  readonly end: number | null;
  /**
   * The number of `begin()` and `end()` calls before this operation began or ended. This orders calls at the same
   * instant.
   */
  readonly startOrder: number;
  readonly endOrder: number | null;
}

/** The second argument of readouts and invariants. */
export interface ProtocolRun<Message = ProtocolMessage, Settings = object> {
  readonly now: number;
  readonly settings: Readonly<ProtocolSettingValues<Settings>>;
  /** All operations, in the order they began. */
  readonly history: readonly ProtocolOperation[];
  /** The messages in flight or waiting at a frozen node, in the order they were sent. */
  readonly messages: readonly { readonly from: string; readonly to: string; readonly message: Message }[];
}

/** The second argument of invariants, of the properties of `eventually`, and of goals. */
export interface ProtocolCheckRun<Message = ProtocolMessage, Settings = object> extends ProtocolRun<Message, Settings> {
  /** Plain data that this function keeps between its calls. It starts empty, and rewinds with the run. */
  readonly memory: Record<string, Untyped>;
}

/** The second argument of `status`. */
export interface ProtocolStatusRun<Message = ProtocolMessage, Settings = object> extends ProtocolRun<
  Message,
  Settings
> {
  /** Whether a node is neither crashed nor frozen. */
  readonly isRunning: (id: string) => boolean;
  /** Whether both nodes are running, and no cut stops messages in this direction. */
  readonly reaches: (from: string, to: string) => boolean;
}

type Check<State, Message, Settings, Result = boolean | string> = (
  nodes: ProtocolNodeView<State, Settings>[],
  run: ProtocolCheckRun<Message, Settings>,
) => Result;

export type ReadoutValue = number | string | boolean | null;

/** A function that returns a count, or an object for other units and for one value per node. */
export type ProtocolReadout<View, Message = ProtocolMessage, Settings = object> =
  | ((nodes: View[], run: ProtocolRun<Message, Settings>) => number | null | undefined)
  | ({ readonly unit?: (typeof units)[number] } & (
      | { value(nodes: View[], run: ProtocolRun<Message, Settings>): ReadoutValue | undefined }
      | { perNode(node: View): ReadoutValue | undefined }
    ));

type Arguments<Declared> = unknown extends Declared ? Readonly<Record<string, Untyped>> : Readonly<ValuesOf<Declared>>;

/** A function, or an object that also declares its arguments like settings. */
export type ProtocolAction<State = object, Message = ProtocolMessage, Settings = object, Declared = unknown> =
  | ((node: ProtocolNode<State, Message, Settings>, args: Readonly<Record<string, Untyped>>) => void)
  | {
      readonly args?: Declared & ProtocolSettings;
      /** The action is available on a node only while this is true. */
      when?(node: ProtocolNodeView<State, Settings>): boolean;
      run(node: ProtocolNode<State, Message, Settings>, args: Arguments<Declared>): void;
    };

/** What a node does and shows. At the top level of a definition, these are the defaults for every role. */
export interface ProtocolBehavior<State = object, Message = ProtocolMessage, Settings = object, Actions = Untyped> {
  /** Returns a node's initial state. A crash resets the state by calling it again. */
  init?(node: ProtocolNodeInfo<Settings>): State;
  /** The fields of the state that survive a crash. */
  readonly durable?: readonly (keyof State & string)[];
  /** Runs when the node starts, and after each recovery. */
  onStart?(node: ProtocolNode<State, Message, Settings>): void;
  onMessage?(node: ProtocolNode<State, Message, Settings>, message: Message, from: string): void;
  onTimer?(node: ProtocolNode<State, Message, Settings>, name: string): void;
  /** Runs on a node that joins, after `onStart`. */
  onJoin?(node: ProtocolNode<State, Message, Settings>, args: Readonly<Record<string, Untyped>>): void;
  /** Runs on a node just before it leaves. */
  onLeave?(node: ProtocolNode<State, Message, Settings>): void;
  /** Each becomes a button and a command. */
  readonly actions?: { readonly [Name in keyof Actions]: ProtocolAction<State, Message, Settings, Actions[Name]> };
  label?(node: ProtocolNodeView<State, Settings>): ProtocolLabel | LabelWithoutText | Text;
  links?(node: ProtocolNodeView<State, Settings>): readonly ProtocolLink[];
}

export interface ProtocolRole<State = Untyped, Message = ProtocolMessage, Settings = object> extends ProtocolBehavior<
  State,
  Message,
  Settings,
  Record<string, unknown>
> {
  /** Defaults to 1. An object adds an attribute named after the role, such as `servers`. */
  readonly count?: number | { readonly default: number; readonly min?: number; readonly max?: number };
  /** Defaults to `client` for a role of that name, and to `server` otherwise. */
  readonly shape?: (typeof shapes)[number];
  /** The prefix of the display names. Defaults to the role's initial, with more letters if that is ambiguous. */
  readonly name?: string;
}

/** The faults that a protocol is meant to survive. The search for violations uses no others. */
export interface ProtocolTolerance {
  readonly faults?: readonly (typeof faultKinds)[number][];
  /** How many nodes may be down at once. */
  readonly down?: number;
  /** How many pairs of nodes may have their messages cut, dropped, delayed or duplicated during a run. */
  readonly links?: number;
  /** The roles whose nodes may crash, freeze or leave. */
  readonly roles?: readonly string[];
  /** False if a crashed node never comes back. */
  readonly recover?: boolean;
  /** How many nodes may stay crashed while `eventually` is judged. Defaults to fewer than half of each role. */
  readonly stayDown?: number;
  /** False if the protocol relies on the length of its timers, so that `freeze` and `delay` do not imply `timeout`. */
  readonly earlyTimers?: boolean;
}

type OrFromSettings<Value, Settings> = Value | ((settings: ProtocolSettingValues<Settings>) => Value);

/** The options that apply to the whole protocol rather than to a role. */
interface SharedOptions<
  State,
  Message,
  Settings,
  Readouts extends string,
  Invariants extends string,
  Eventually extends string,
> {
  /** The heading and accessible name. Defaults to the tag. */
  readonly title?: string;
  /** The algorithm in a few sentences, for readers. The diagram's menu lists them. */
  readonly rules?: readonly string[];
  /** The default display names of the nodes, in order. */
  readonly names?: readonly string[];
  /** Raise it when you change the handlers, state or labels, so that older saved runs say why they differ. Defaults to 1. */
  readonly revision?: number;
  /**
   * A function returns `[x, y]` in any unit, a fraction of a turn on a ring, or nothing to place the node beside the
   * others.
   */
  readonly layout?:
    | (typeof layouts)[number]
    | ((node: ProtocolNodeView<State, Settings>) => readonly number[] | number | null | undefined);
  /** What the colors of nodes, cells, links and messages mean. */
  readonly legend?: Readonly<Partial<Record<ProtocolColor, string>>>;
  /** Returns the rows of a table under the nodes. The first row and the first column are its headings. */
  table?(
    nodes: ProtocolNodeView<State, Settings>[],
    run: ProtocolRun<Message, Settings>,
  ): readonly (readonly ProtocolCell[])[];
  /** Returns a sentence about the whole system, such as the effect of a fault, or nothing for the usual one. */
  status?(nodes: ProtocolNodeView<State, Settings>[], run: ProtocolStatusRun<Message, Settings>): string | undefined;
  /** Defaults to the message's `type`. */
  messageLabel?(message: Message): string | ProtocolMessageLabel;
  /** Delivers the messages of each link in order, even without the `fifo` attribute. */
  readonly fifo?: OrFromSettings<boolean, Settings>;
  /** The default of the `duplicates` attribute, such as `'10%'`. */
  readonly duplicates?: string | number;
  readonly tolerates?: OrFromSettings<ProtocolTolerance, Settings>;
  readonly readouts?: Readonly<Record<Readouts, ProtocolReadout<ProtocolNodeView<State, Settings>, Message, Settings>>>;
  /** Checked after every event. Return `true` if it holds, and `false` or an explanation if it does not. */
  readonly invariants?: Readonly<Record<Invariants, Check<State, Message, Settings>>>;
  /** What must become true once faults have ended and the system has settled. Each gets only the running nodes. */
  readonly eventually?: Readonly<Record<Eventually, Check<State, Message, Settings>>>;
  /** How long the system gets to settle, such as `'10s'`. Defaults to 10 of its longest timers, or 50 latencies. */
  readonly settle?: OrFromSettings<number | string, Settings>;
  /** States that a search should reach. It reports how many runs reached each. */
  readonly goals?: Readonly<Record<string, Check<State, Message, Settings, boolean>>>;
  /** For each invariant that a trail can explain, the type of the message whose loss violates it. */
  readonly trail?: Readonly<Record<string, string>>;
}

/** A role that is declared apart from its definition has a `string[]` in `durable`, which is checked at run time. */
type InlineRole<State, Message, Settings> = Omit<ProtocolRole<State, Message, Settings>, 'init' | 'durable'> &
  Pick<ProtocolRole<Untyped, Message, Settings>, 'init' | 'durable'>;

/** The argument of `defineProtocol()`. It needs `init`, `roles` or both. */
export interface ProtocolOptions<
  State = Untyped,
  Message = ProtocolMessage,
  Settings = ProtocolSettings,
  Actions = Record<string, unknown>,
  Readouts extends string = string,
  Invariants extends string = string,
  Roles extends string = never,
  Eventually extends string = string,
  States = unknown,
  Inits = unknown,
>
  extends
    Omit<
      ProtocolBehavior<SharedState<State, States, Inits, Roles>, Message, WithCounts<Settings, Roles>, Actions>,
      'init' | 'durable'
    >,
    Pick<ProtocolBehavior<State, Message, WithCounts<Settings, Roles>>, 'init' | 'durable'>,
    SharedOptions<
      SharedState<State, States, Inits, Roles>,
      Message,
      WithCounts<Settings, Roles>,
      Readouts,
      Invariants,
      Eventually
    > {
  readonly settings?: Settings;
  /** The kinds of node. A role's `init` gives the names of its fields. `ProtocolRole<State>` also checks their types. */
  readonly roles?: {
    readonly [Name in Roles]: InlineRole<RoleState<State, States, Inits, Name>, Message, WithCounts<Settings, Roles>>;
  } & InferredRoles<States, Inits, ProtocolNodeInfo<WithCounts<Settings, Roles>>>;
}

/**
 * Always `unknown`. It lets the annotated `node` of a handler decide `State`, which TypeScript would otherwise take from
 * `init` alone, because `SharedState` is a conditional type.
 */
export type AnnotatedState<State> = [State] extends [never]
  ? ProtocolBehavior<State, Untyped, Untyped> & SharedOptions<State, Untyped, Untyped, string, string, string>
  : unknown;

type Plural<Name extends string> = Name extends `${string}${'s' | 'x' | 'ch' | 'sh'}`
  ? `${Name}es`
  : Name extends `${string}${'a' | 'e' | 'i' | 'o' | 'u'}y`
    ? `${Name}s`
    : Name extends `${infer Stem}y`
      ? `${Stem}ies`
      : `${Name}s`;

/** The settings, and the counts of the roles. */
export type WithCounts<Settings, Roles extends string> = [Roles] extends [never]
  ? Settings
  : Settings & Record<Plural<Roles>, number>;

/** A protocol without roles whose actions are plain functions. `ProtocolOptions` describes any protocol. */
export interface ProtocolDefinition<
  State = object,
  Message = ProtocolMessage,
  Settings = ProtocolSettings,
> extends ProtocolOptions<State, Message, Settings> {
  init(node: ProtocolNodeInfo<Settings>): State;
  readonly actions?: Readonly<
    Record<string, (node: ProtocolNode<State, Message, Settings>, args: Readonly<Record<string, unknown>>) => void>
  >;
  messageLabel?(message: Message): string;
}
