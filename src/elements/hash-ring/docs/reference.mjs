export const layers = {
  ring: 'The ring, with its ranges and tokens.',
  keys: 'The keys, and how many have moved so far.',
  'key-names':
    'The names of keys from `add-key`, with the old and new server of each that moved, in every picture but `tokens` and `remainder`. Up to ten are written, moved keys first. A mark such as “+2 names” counts the rest, and any without room. A name too long for two lines loses its middle. The table lists all in full.',
  direction: 'The position 0, and the arrows that point clockwise.',
  cause:
    'Why a key belongs where it does: the remainders of `modulo`, the arrow along a lookup, the ranges that changed owner, and the callout on a crashed server.',
  changes: 'The ranges that changed owner when a server last joined or left. Up to three long ones are named.',
  heirs:
    'Where several ranges changed owner: the new owner of each, and the way from a departed token to the next one.',
  shares: 'The percentage on each server’s rack.',
};

export const optionalLayers = {
  'full-names':
    'Room for the whole name of each of up to twelve servers, if need be in two rows or outside the ring. A legend that would only repeat long names is left out.',
  assignments:
    'Each server’s weight, if any is not 1, and the first and last slot of up to six ranges of hash slots. Without a ring, the latest key and its server stay named until the first change.',
  gains:
    'How much share each server gained from a crash. If the ranges that changed owner are too thin to mark, the keys that moved are circled.',
  stripes:
    'Above 180 tokens, the ring shows the owners of 180 evenly spaced places, because thinner ranges would blend into one colour.',
};

export const pictures = {
  whole: {
    description: 'The ring with its keys and lookups, and each server’s share, for any algorithm.',
    markup: '<ds-hash-ring picture="whole" scenario="default" time="1500ms"></ds-hash-ring>',
  },
  tokens: {
    description: 'How tokens divide the ring into ranges, and what share of it each server gets.',
    markup: '<ds-hash-ring picture="tokens" scenario="none" vnodes="1" lookup-rate="0" time="1s"></ds-hash-ring>',
  },
  ownership: {
    description: 'Which server owns each key. Up to 16 keys are drawn at full size.',
    markup:
      '<ds-hash-ring picture="ownership" scenario="none" servers="3" vnodes="2" keys="8" lookup-rate="0" time="1s"></ds-hash-ring>',
  },
  lookup: {
    description: 'How a key finds its owner, starting from its hash, and which servers hold its replicas.',
    markup:
      '<ds-hash-ring picture="lookup" scenario="none" vnodes="1" lookup-rate="0" time="2s"><ds-at time="0s" do="lookup key=cart:17"></ds-at></ds-hash-ring>',
  },
  rebalancing: {
    description: 'Which ranges and keys change owner when a server joins or leaves.',
    markup:
      '<ds-hash-ring picture="rebalancing" scenario="none" servers="3" vnodes="1" keys="12" lookup-rate="0" time="4s"><ds-at time="1s" do="add at=0.3"></ds-at></ds-hash-ring>',
  },
  savings: {
    description:
      'As `rebalancing`, with the number of keys that moved beside the number that hash mod N would have moved.',
    markup: '<ds-hash-ring picture="savings" scenario="consistent-hashing" time="7s"></ds-hash-ring>',
  },
  placement: {
    description: 'The keys that each server holds. Those that had to move stand in a dashed box.',
    markup:
      '<ds-hash-ring picture="placement" scenario="none" algorithm="modulo" servers="3" keys="12" time="4s"><ds-at time="1s" do="add"></ds-at></ds-hash-ring>',
  },
  load: {
    description: 'The last six lookups, stacked on the servers that got them.',
    markup: '<ds-hash-ring picture="load" scenario="hot-spot" time="9s"></ds-hash-ring>',
  },
  remainder: {
    description: 'How hash mod N picks a server, worked out for the latest key.',
    markup:
      '<ds-hash-ring picture="remainder" algorithm="modulo" servers="3" scenario="default" time="1500ms"></ds-hash-ring>',
  },
  comparison: {
    description: 'How many keys the same change moves with `algorithm` and with `compare`.',
    markup: '<ds-hash-ring picture="comparison" scenario="server-joins" compare="modulo" time="5s"></ds-hash-ring>',
  },
};

export const subjects = {
  'intro-resharding':
    'If either is `slots`: how many keys move when an operator removes the last server. Without `compare`, `replicas` comes first.',
  'intro-moves': 'How the algorithm places a key, and how many keys move when a server crashes.',
  'intro-replicas': 'The servers that hold one key, before and after its owner crashes.',
  'intro-shares': 'The share that each weight gives its server, and where the keys of the lightest server go.',
  'intro-vnodes':
    'Each server’s share, and where the keys of a lost server go. Above 180 tokens, the ring shows the owners of 180 evenly spaced places.',
};

export const targets =
  'Actions on a server require a target: its id (`s1`, …) or name, `first`, `last`, `largest`, `crashed`, `random`, or `owner` for the owner of the key that was last looked up.';

export const events = {
  'ring.join':
    '`server` (also in `node`) joined with `tokens` tokens, or 0 if the algorithm has none. `moved` keys moved from the servers in `from`, which can repeat. `name` is the name it was added with.',
  'ring.leave':
    '`server` (also in `node`) left or crashed. `moved` keys moved to the servers in `to`, which can repeat. `name` is the name it was added with.',
  'ring.lookup':
    'A lookup of `key` at `position` found its `owners`, the first of which is `node`. It skipped `passed` full servers.',
  'ring.overflow':
    'With bounded loads, `key` skipped the servers in `full`, starting with `node`, and went to `owner`.',
  'ring.rebuild':
    'The setting named in `reason` changed, and `moved` keys moved. A change at time zero only sets the ring up, and has no event.',
};

export const conditions = {
  joins: 'The latest change was a server joining, and it took keys from another.',
  'others-stay': 'The latest change was a join or a crash, and no key moved between other servers.',
};
