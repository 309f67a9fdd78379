export const actions = {
  'add(name, weight, at)':
    'Adds a server with an optional `name` and `weight` (above 0, up to 1,024). `at` gives it a single token at that position, in [0, 1). A ring holds up to 64 servers.',
  remove: 'Removes the target server.',
  crash: 'Crashes the target server, which moves its keys to other servers.',
  recover: 'Returns the target server to the ring.',
  'lookup(key)': 'Looks up `key`, or a random key.',
  'add-key(key, at)':
    'Adds `key` and looks it up. `at` optionally fixes its position, in [0, 1). A ring holds up to 10,000 keys.',
  'pin(at)': 'Replaces the target’s tokens with a single token at position `at`, in [0, 1).',
};

export const layers = {
  ring: 'The ring. Without it, each server has its keys in front of it, and moved keys fly to a dashed box, in the colour of their old server.',
  keys: 'The keys, and how many have moved so far.',
  direction: 'The position 0, and the arrows that point clockwise.',
  cause:
    'Without the ring, for `modulo`: each server’s remainder and, with `follow`, the last key’s hash and remainder. On a cropped ring: the arcs that changed hands (the three longest are named), up to 16 keys at full size (faded if the last change did not move them) and, with `follow`, an arrow along the last lookup.',
  shares: 'The height and percentage of each server’s rack.',
};

export const targets =
  'Actions on a server require a target: its id (`s1`, …) or name, `first`, `last`, `largest`, `crashed` or `random`.';

export const events = {
  'ring.join':
    '`server` (also in `node`) joined with `tokens` tokens, or 0 if the algorithm has none. `moved` keys moved from the servers in `from`, which can repeat. `name` is the name it was added with.',
  'ring.leave':
    '`server` (also in `node`) left or crashed. `moved` keys moved to the servers in `to`, which can repeat. `name` is the name it was added with.',
  'ring.lookup':
    'A lookup of `key` at `position` found its `owners`, the first of which is `node`. It skipped `passed` full servers.',
  'ring.overflow':
    'With bounded loads, `key` skipped the servers in `full`, starting with `node`, and went to `owner`.',
  'ring.rebuild': 'The setting named in `reason` changed, and `moved` keys moved.',
};
