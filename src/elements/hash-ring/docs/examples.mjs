export const main = ['servers', 'vnodes', 'algorithm', 'weights', 'replicas'];

export const examples = [
  {
    title: 'Even out the shares with virtual nodes',
    attributes: 'servers="4" vnodes="32"',
    text: '`vnodes` gives each server several tokens, so several other servers take over its keys when it crashes. The readout Imbalance is the standard deviation of the servers’ shares, as a percentage of a fair share.',
  },
  {
    title: 'Give servers different weights',
    attributes: 'weights="1 1 2 4" names="8GB A, 8GB B, 16GB, 32GB"',
    text: 'A server gets tokens in proportion to its weight. Without `servers`, there is one server for each weight, and at least four.',
  },
  {
    title: 'Choose another algorithm',
    attributes: 'algorithm="modulo"',
    text: 'With hash mod N, the crash of one server also moves keys between the servers that are left.',
  },
  {
    title: 'Reshard a Redis Cluster',
    attributes: 'algorithm="slots" servers="4"',
    text: 'An operator removes the last server, and its hash slots go to the other three. A crash would move no slots in Redis Cluster.',
  },
  {
    title: 'Compare two algorithms',
    attributes: 'algorithm="ring" compare="modulo" keys="100"',
    text: '`compare` places the same keys with a second algorithm, and shows how many keys each one moves.',
  },
  {
    title: 'Store each key on several servers',
    attributes: 'servers="5" replicas="3"',
    text: 'A key is stored on its owner and on the next two servers clockwise.',
  },
  {
    title: 'Limit the load of a server',
    attributes: 'algorithm="bounded" load-factor="1.1"',
    text: 'With bounded loads, a key skips a server that is already 10% above its fair share.',
  },
  {
    title: 'Make some keys popular',
    attributes: 'scenario="none" key-skew="1.5" lookup-rate="2" hash="md5"',
    text: 'Without a story, the ring keeps looking up random keys. `key-skew` makes a few of them far more popular than the rest.',
  },
  {
    title: 'Use your own names and colours',
    attributes:
      'servers="3" vnodes="8" names="Oslo, Lima, Pune" style="--ds-owner-1: #0b7285; --ds-owner-2: #ffc914; --ds-owner-2-text: light-dark(#7a5c00, #ffc914); --ds-owner-3: #862e9c"',
    text: 'Up to eight servers can each have a colour, in `--ds-owner-1` to `--ds-owner-8`. Set the properties in `style`, or [in your style sheet](../appearance.md#colours-and-background). The picture shades these colours, as light would. If one is too pale or too dark for text, give the text its own, as in `--ds-owner-2-text`.',
  },
];
