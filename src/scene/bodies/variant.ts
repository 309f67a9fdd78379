/** The states in which a body can be drawn. */
import type { Parts } from './parts.ts';

export interface Variant {
  /** How far it has slumped, 0–1. */
  readonly down: number;
  /** A quantity that the body shows, 0–1, such as a stopwatch's time. */
  readonly amount?: number | undefined;
}

export type Describe = (variant: Variant) => Parts;
