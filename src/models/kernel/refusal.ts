/** Why a model rejects an action. */
import type { ActionResult } from './model.ts';

/** Reasons that several models share. An id with `.no-such-` marks a missing target, for which elements suggest another. */
export const reasons = {
  'refusal.invalid-groups': 'a partition needs at least two non-empty groups, with each node listed once',
  'refusal.invalid-delay': 'the delay must be greater than 0',
  'refusal.invalid-nth': 'nth and count must be whole numbers, 1 or more',
  'refusal.invalid-add': 'add must be true or false, not "{value}"',
  'refusal.invalid-flag': '{name} must be yes or no, not "{value}"',
  'refusal.invalid-count': '{name} must be a whole number, not "{value}"',
  'refusal.invalid-word': '{name} must be one of {words}, not "{value}"',
  'refusal.too-many-rules': '{most} drops and delays are already waiting for a message',
  'refusal.too-few-messages': 'nth is too high: the number of such messages on {target} from then on is {seen}',
  'refusal.no-message': 'no message travels on {target} from then on',
  'refusal.no-message-of-type': 'no message of type {type} travels on {target} from then on, only {types}',
  'refusal.invalid-skew': 'by must be a number of milliseconds, up to one day',
  'refusal.all-healthy': 'everything is already healthy',
  'refusal.invalid-factor': 'factor must be greater than 0 and at most 1000',
  'refusal.already-lost': 'message {id} is already going to be lost',
  'refusal.link-required': 'specify a link or groups',
  'refusal.node-required': 'specify a node',
  'refusal.server-required': 'specify a server',
  'refusal.not-in-flight': 'message {id} is not in flight',
  'refusal.no-node-down': 'no node is down',
  'refusal.no-server-down': 'no server is down',
  'refusal.fixed-setting': '{name} cannot be set during a run, or not to this value',
  'refusal.nothing-cut': 'nothing is cut',
  'refusal.no-such-link': 'there is no link {target}',
  'refusal.no-such-node-or-link': 'there is no node or link {target}',
  'refusal.no-such-node': 'there is no node {target}',
  'refusal.no-such-server': 'there is no server {target}',
  'refusal.no-such-target': 'there is no {target}',
  'refusal.down': '{id} is down',
  'refusal.already-down': '{id} is already down',
  'refusal.frozen': '{id} is frozen',
  'refusal.already-frozen': '{id} is already frozen',
  'refusal.not-down': '{id} is not down',
  'refusal.needs-thaw': '{id} is frozen, not down. Use thaw to resume it',
  'refusal.not-frozen': '{id} is not frozen',
  'refusal.healthy': '{id} is already healthy',
  'refusal.not-cut': '{target} is not cut',
  'refusal.all-servers-down': 'every server is down',
};

/** A shared message id, or a literal sentence from a model that has no table. */
export type SharedReason = keyof typeof reasons | `${string} ${string}`;

type Values = { readonly [placeholder: string]: string | number };

export type Refuse<Own extends string = never> = (reason: SharedReason | Own, values?: Values) => ActionResult;

/** Returns a function that rejects an action with one of these reasons, or with a shared one. */
export function defineRefusals<Id extends string>(own: Readonly<Record<Id, string>>): Refuse<Id> {
  const english = new Map<string, string>(Object.entries({ ...reasons, ...own }));
  return (id, values = {}) => {
    const template = english.get(id) ?? id;
    const reason = template.replace(/\{(\w+)\}/g, (placeholder, name: string) => String(values[name] ?? placeholder));
    return { ok: false, reason, ...(english.has(id) && { id }), template, values };
  };
}

/** Rejects an action with a shared reason or any text. */
export const refuse: Refuse<string> = defineRefusals<string>({});
export const refused: Refuse = refuse;
export const done: ActionResult = { ok: true };
