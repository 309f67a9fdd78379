/** The protocols that this site defines with `defineProtocol()`. They are the only scripts that the editor runs for a post. */

const published = [
  'abd-register',
  'causal-broadcast',
  'chain-replication',
  'chandy-lamport',
  'chord-ring',
  'epidemic-gossip',
  'logical-clocks',
  'pbft-cluster',
  'single-paxos',
  'swim-membership',
];
const ofGuide = ['mug-clocks', 'mug-race'];

/** The URL of each tag's module, relative to a page in `demo/`. */
export const protocolScripts: ReadonlyMap<string, string> = new Map([
  ...published.map((tag) => [tag, `../cdn/protocols/${tag}.js`] as const),
  ...ofGuide.map((tag) => [tag, `protocols/${tag}.js`] as const),
]);

/** The protocols whose tags appear in some HTML. */
export const protocolsIn = (html: string): { tag: string; url: string }[] =>
  [...protocolScripts].flatMap(([tag, url]) => (new RegExp(`<${tag}[\\s/>]`, 'i').test(html) ? { tag, url } : []));
