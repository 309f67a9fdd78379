/** Why this model rejects an action, by message id. */
import { defineRefusals } from '../kernel/refusal.ts';

export const reasons = {
  'overview.error.region-down': 'all of region {region} is already down',
  'overview.error.all-nodes-down': 'every node is down',
  'overview.error.invalid-factor': 'factor must be a number from 1 to 1000',
  'overview.error.no-clocks': 'this diagram does not model clocks',
  'overview.error.slow-shop': 'the shop cannot be slowed',
  'overview.error.no-disks': 'this diagram does not model disks',
  'overview.error.invalid-region': 'the region must be from 1 to {regions}',
  'overview.error.invalid-requests': 'requests must be a whole number, at most 60000',
  'overview.error.unknown-action': 'the overview has no action {action}',
};

export const refused = defineRefusals(reasons);
