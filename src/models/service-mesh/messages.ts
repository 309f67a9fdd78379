import type { Addressed } from '../kernel/network-state.ts';
import type { Policy } from './config.ts';

/** A network message. Immutable. */
export type Message = Addressed & Content;

type Content =
  | { readonly kind: 'hello'; readonly number: number }
  | { readonly kind: 'welcome'; readonly number: number; readonly reason: string | null }
  | { readonly kind: 'call'; readonly call: string; readonly plain: boolean }
  | {
      readonly kind: 'attempt';
      readonly call: string;
      readonly request: string;
      readonly attempt: number;
      readonly plain: boolean;
    }
  /** Status 0 means that the connection was reset. */
  | { readonly kind: 'answer'; readonly call: string; readonly attempt: number; readonly status: number }
  | { readonly kind: 'reply'; readonly call: string; readonly job: number; readonly status: number }
  | { readonly kind: 'push'; readonly version: number; readonly policy: Policy; readonly valid: boolean }
  | { readonly kind: 'ack'; readonly version: number; readonly ok: boolean }
  | { readonly kind: 'csr' }
  | { readonly kind: 'cert'; readonly certificate: Certificate };

export interface Certificate {
  readonly serial: number;
  readonly notBeforeUs: number;
  readonly notAfterUs: number;
}
