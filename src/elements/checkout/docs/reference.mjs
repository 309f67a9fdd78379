export const actions = {
  'order number=7 parcel=1 reserve=before card=declined key=order':
    'Places order `number` (default 7), or one `parcel` of it. `reserve` reserves a mug `never`, `before` or `after` the charge, and `card` is `good` or `declined`. `key` overrides the attribute for this order.',
};

export const optionalLayers = {
  outbox: 'Draws a message that the shop has saved in its outbox as a box, in place of an envelope.',
};

export const pictures = {
  saga: {
    description: 'A declined card and the compensation that releases the mug, as arrows.',
    markup: '<ds-checkout picture="saga" scenario="saga" time="850ms"></ds-checkout>',
  },
  tries: {
    description: 'The requests that reached the bank, by key, and which of them it charged for.',
    markup: '<ds-checkout picture="tries" scenario="double-charge" time="1s"></ds-checkout>',
  },
};

export const targets = 'A target is the shop (`n1`), the bank (`n2`), the stock (`n3`), or a `random` running node.';

export const readouts = {
  charges: 'Charges that the bank has made.',
  repeats: 'Requests whose key the bank already knew.',
  firstKey: 'The key of the first charge.',
  paid: 'Orders that the shop has marked as paid.',
  unknown: 'Orders for which the shop gave up waiting for the bank.',
  notes: 'Orders that the shop is still working on.',
  unpaid: 'Orders that have no outcome at the shop yet.',
  undone: 'Orders whose mug the shop knows to be released.',
  withoutMug: 'Orders for which the shop gave up waiting for the stock.',
  held: 'Mugs that are reserved.',
};
