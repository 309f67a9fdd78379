/**
 * A system as a page describes it: its parts and calls, before defaults are applied. The parsers for `flow`,
 * `<ds-node>` and flowcharts produce it, and the model's configuration is derived from it.
 */
import type { Kind, LinkKind } from '../config.ts';

/** A callee and its share of the requests. The shares within a choice add up to 1. */
export interface Callee {
  readonly to: string;
  readonly share: number;
  /** Others in the same choice that take its requests while it is down. */
  readonly fallbacks?: readonly string[];
}
/** `b 90% | d 10%` calls one of them. */
export type Choice = readonly Callee[];
/** `b + d` calls both in parallel. */
export type Together = readonly Choice[];
/** `b, d` calls them in sequence. */
export type Calls = readonly Together[];

/** What the kind of a part was inferred from. */
export type NodeEvidence =
  | 'name'
  | 'label'
  | 'shape'
  | 'subgraph'
  | 'jobs'
  | 'job-source'
  | 'replication'
  | 'uncalled'
  | 'loop'
  | 'pushed'
  | 'peer'
  | 'reads'
  | 'called'
  | 'inner'
  | 'silent'
  | 'aside'
  | 'setup'
  | 'host'
  | 'operations'
  | 'operated'
  | 'scheduled'
  | 'worker'
  | 'default';

/** Why a part calls all of its targets, or one of them. */
export type RoutingEvidence =
  | 'steps'
  | 'clients'
  | 'router'
  | 'origins'
  | 'routes'
  | 'shares'
  | 'subgraphs'
  | 'checks'
  | 'one-route'
  | 'providers'
  | 'alike'
  | 'queue'
  | 'topic'
  | 'unlike'
  | 'default';

/** What a flowchart implies about a node. Attributes override it. */
export interface InferredNode {
  readonly kind: Kind;
  readonly evidence: NodeEvidence;
  /** Undefined if `calls` replaces its arrows. */
  readonly routing: RoutingEvidence | undefined;
  /** The name of the part that it replaces when that one is down. */
  readonly standbyFor: string | undefined;
  readonly defaults: Readonly<Record<string, string>>;
  /** The leading lines of its label, and the remaining lines. */
  readonly heading: string;
  readonly detail: string;
  /** Requests enter here, but the chart does not draw their senders. */
  readonly needsClients: boolean;
  /** Neither its name nor its shape gives its kind. */
  readonly isGuess?: boolean;
  /** It is a question in a process, which cannot crash. */
  readonly isDecision?: boolean;
  /** Nothing but the order of the lines suggests that requests start here. */
  readonly isGuessedStart?: boolean;
  /** Its name says that it serves requests, or that it works apart from them, as a cron job or a monitor does. */
  readonly duty?: 'server' | 'background' | 'operations' | undefined;
}

export type Heads = 'end' | 'start' | 'both' | 'none';

/** One arrow as the author drew it. */
export interface Line {
  readonly stroke: 'normal' | 'dotted' | 'thick';
  readonly heads: Heads;
}

export interface ArrowStyle {
  readonly heads: Heads;
  /** Parallel arrows are one link, but each is drawn. */
  readonly lines: readonly Line[];
  /** Written from the receiver to the sender, as in `worker -->|consumes| kafka`. */
  readonly isReversed?: boolean | undefined;
  /** The arrow was drawn from or to a subgraph, and stands for several links. */
  readonly fromZone: string | undefined;
  readonly toZone: string | undefined;
}

/** The rule that decided the kind of a link. `from` and `to` are its sender and receiver, however it was drawn. */
export type Evidence =
  | 'default'
  | 'style'
  | 'message'
  | 'label'
  | 'subgraph'
  | 'response'
  | 'cycle'
  | 'to-clients'
  | 'self'
  | 'peers'
  | 'entry'
  | 'only-way'
  | 'from-tooling'
  | 'to-tooling'
  | 'from-monitor'
  | 'to-monitor'
  | 'only-operations'
  | 'setup'
  | 'dead-letters'
  | 'delivery'
  | 'consumer'
  | 'job-source'
  | 'feed'
  | 'read'
  | 'data-flow'
  | 'copy'
  | 'disk'
  | 'standby'
  | 'standby-route'
  | 'device'
  | 'notifier'
  | 'opposite';

/** What an arrow leaves open about the requests of its caller. */
export interface ArrowDoubt {
  /** At least some of them need the target. Otherwise, anything from none to all of them may. */
  readonly isNeeded: boolean;
  /** Each of them needs one of the caller's `main` or `side` arrows, if it has a `main` one. */
  readonly route: 'main' | 'side' | undefined;
  /** Targets that look interchangeable may not be. */
  readonly mayLackFailover: boolean;
}

export interface InferredLink extends ArrowStyle {
  /** Undefined if the arrow has only one reasonable reading. */
  readonly doubt?: ArrowDoubt | undefined;
  /** The calls may also go the other way. */
  readonly isContested?: boolean;
  readonly kind: LinkKind;
  /** The author or the chart's words give the kind, so readers may be told it. */
  readonly isSaid: boolean;
  readonly evidence: Evidence | undefined;
  /** Why the call is made whether or not a cache has the answer. */
  readonly always: 'write' | 'state' | 'only-store' | undefined;
}

export interface Zone {
  readonly name: string;
  readonly title: string;
  readonly parent: string | undefined;
  readonly direction?: string | undefined;
}

export interface ChartDescription {
  readonly title: string | undefined;
  readonly accTitle: string | undefined;
  readonly accDescr: string | undefined;
  /** `TB`, `BT`, `LR` or `RL`. */
  readonly direction: string;
  readonly zones: readonly Zone[];
}

export interface NodeDescription {
  /** The name as first written. Names are compared case-insensitively. */
  readonly name: string;
  /** The display text, if it differs from the name. */
  readonly label?: string;
  /** The flowchart shape (`cylinder`, `rounded`, …), which hints at the node's kind. */
  readonly shape?: string;
  /** The body that the author asked for, as written. Only the picture uses it. */
  readonly body?: string;
  readonly zones: readonly string[];
  readonly calls: Calls;
  /** The names of the parts that it calls at start-up. They also appear in `calls`. */
  readonly needs?: readonly string[];
  /** Present once `sometimes` is applied: the targets that a request may skip. */
  readonly occasional?: readonly string[];
  /** Clients that were added because the author described none. */
  readonly isAdded?: boolean;
  /** The default rate of clients, fixed before any override changed the capacity that it is derived from. */
  readonly assumedRate?: number;
  /** The raw attributes by name, including `kind`. */
  readonly attributes: Readonly<Record<string, string>>;
  readonly inferred?: InferredNode;
}

export interface LinkDescription {
  readonly from: string;
  readonly to: string;
  readonly label?: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly inferred?: InferredLink;
  /** It leads to a standby and the author did not draw it, so it is shown only while it is in use. */
  readonly isImplied?: boolean;
}

export interface SystemDescription {
  readonly nodes: readonly NodeDescription[];
  readonly links: readonly LinkDescription[];
  readonly chart?: ChartDescription;
}
