/**
 * Immutable, state-based conflict-free replicated data types. An operation changes one replica, and `mergeCrdt` is a
 * join (commutative, associative and idempotent), so replicas that have seen the same operations are equal.
 *
 * Trade-offs: a G-Counter loses nothing but cannot decrease. A PN-Counter loses nothing but cannot enforce a bound such
 * as "not below 0". An LWW register keeps only one concurrent value. An MV register returns all of them to the reader.
 * An OR-Set loses a remove that is concurrent with an add of the same element (add wins).
 *
 * @see Shapiro, Preguiça, Baquero, Zawirski, A comprehensive study of CRDTs (INRIA RR-7506, 2011); for the set without
 * tombstones, Bieniusa et al., An optimized conflict-free replicated set (2012).
 */
import type { VectorClock } from './clock.ts';
import { noClock } from './clock.ts';

export const crdtTypes = ['g-counter', 'pn-counter', 'lww-register', 'mv-register', 'or-set'] as const;
export type CrdtType = (typeof crdtTypes)[number];

/** A write, as applied by the replica that receives it. */
export interface Operation {
  /** The actor and its 1-based operation counter, which together form the operation's dot. */
  readonly actor: string;
  readonly counter: number;
  /** Element of a set, or value of a register. */
  readonly value: string;
  /** For a set, removes the element instead of adding it. */
  readonly remove: boolean;
  /** The amount to add to a counter. A G-Counter ignores negative amounts. */
  readonly amount: number;
  /** The actor's local time, in µs. */
  readonly timestampUs: number;
  /** History of the key including this operation. */
  readonly clock: VectorClock;
}

/** Holds the sum of each actor's increments. */
export interface GCounter {
  readonly type: 'g-counter';
  readonly counts: VectorClock;
}
export interface PnCounter {
  readonly type: 'pn-counter';
  readonly plus: VectorClock;
  readonly minus: VectorClock;
}

/** The last-write-wins order: timestamp, then actor, then the actor's counter. */
export type Stamp = Pick<Operation, 'timestampUs' | 'actor' | 'counter'>;

export interface LwwRegister {
  readonly type: 'lww-register';
  readonly value: string | null;
  readonly stamp: Stamp;
}
export interface MvRegister {
  readonly type: 'mv-register';
  readonly values: readonly { readonly value: string; readonly dot: string; readonly clock: VectorClock }[];
}

/** Sorted elements, each with the dots of its adds that have not been removed. `seen` covers every dot observed. */
export interface OrSet {
  readonly type: 'or-set';
  readonly seen: VectorClock;
  readonly elements: readonly { readonly element: string; readonly dots: readonly Dot[] }[];
}
export interface Dot {
  readonly actor: string;
  readonly counter: number;
}

export type Crdt = GCounter | PnCounter | LwwRegister | MvRegister | OrSet;

export function emptyCrdt(type: CrdtType): Crdt {
  switch (type) {
    case 'g-counter':
      return { type, counts: noClock };
    case 'pn-counter':
      return { type, plus: noClock, minus: noClock };
    case 'lww-register':
      return { type, value: null, stamp: { timestampUs: Number.MIN_SAFE_INTEGER, actor: '', counter: 0 } };
    case 'mv-register':
      return { type, values: [] };
    case 'or-set':
      return { type, seen: noClock, elements: [] };
  }
}

const total = (counts: VectorClock): number => counts.reduce((sum, [, count]) => sum + count, 0);

/** The visible value: a counter's total as a string, or the values in order. */
export function valuesOf(crdt: Crdt): readonly string[] {
  switch (crdt.type) {
    case 'g-counter':
      return [String(total(crdt.counts))];
    case 'pn-counter':
      return [String(total(crdt.plus) - total(crdt.minus))];
    case 'lww-register':
      return crdt.value === null ? [] : [crdt.value];
    case 'mv-register':
      return crdt.values.map(({ value }) => value);
    case 'or-set':
      return crdt.elements.map(({ element }) => element);
  }
}
