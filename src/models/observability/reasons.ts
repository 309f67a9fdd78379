/** Why this model rejects an action, by message id. */
import { defineRefusals } from '../kernel/refusal.ts';

export const reasons = {
  'observability.error.already-replaying': 'a recording is already being replayed',
  'observability.error.invalid-span': 'a span is invalid',
  'observability.error.unknown-action': 'an observed system has no action {action}',
  'observability.error.invalid-callers': 'callers must give each service the number of an earlier service, or 0',
  'observability.error.service-required': 'specify a service',
  'observability.error.invalid-share': 'share must be a number from 0 to 1',
  'observability.error.invalid-spans': 'spans must be a list of 1 to {most} spans',
  'observability.error.context-already-dropped': '{id} already receives no trace context',
  'observability.error.entry-point': '{id} is the entry point, so it receives no trace context',
};

export const refused = defineRefusals(reasons);
