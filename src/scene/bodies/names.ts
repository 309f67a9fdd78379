/** The bodies that markup can name. */

export const machineNames = [
  'rack',
  'drums',
  'phone',
  'orb',
  'turntable',
  'shelf',
  'discs',
  'tower',
  'funnel',
  'cloud',
  'gate',
  'conveyor',
  'inbox',
  'outbox',
  'person',
  'shop',
  'cart-orb',
  'coin-orb',
  'shelf-orb',
] as const;
export const cargoNames = ['envelope', 'ticket', 'record', 'card', 'key', 'mug', 'coin', 'receipt'] as const;

const playfulNames = ['person', 'shop', 'cart-orb', 'coin-orb', 'shelf-orb', 'mug', 'coin', 'receipt'] as const;
export type PlayfulName = (typeof playfulNames)[number];

/** Whether a body is in `playful.ts`, which loads on demand. */
export const isPlayful = (name: string): boolean => (playfulNames as readonly string[]).includes(name);
