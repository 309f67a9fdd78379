/** Suggests a known word for an unknown one, by spelling or synonym. */
import { nearest as alikeIn } from '../../models/kernel/nearest.ts';

/** Synonyms from other products or other elements. The first one that the element supports is suggested. */
const synonyms: readonly (readonly string[])[] = [
  ['cut', 'partition', 'split', 'isolate', 'disconnect', 'separate'],
  ['crash', 'kill', 'stop', 'fail', 'shutdown', 'down', 'terminate', 'die'],
  ['recover', 'restart', 'start', 'revive', 'repair', 'restore', 'resume', 'up', 'reboot'],
  ['heal', 'reconnect', 'unpartition', 'join'],
  ['add', 'join', 'scale', 'create'],
  ['remove', 'leave', 'delete', 'drop'],
  ['freeze', 'pause', 'hang', 'suspend'],
  ['slow', 'delay', 'lag'],
  [
    'nodes',
    'servers',
    'replicas',
    'backends',
    'brokers',
    'services',
    'machines',
    'count',
    'size',
    'members',
    'instances',
  ],
  ['client-rate', 'request-rate', 'produce-rate', 'write-rate', 'rate', 'rps', 'requests', 'throughput'],
  ['latency', 'delay', 'ping', 'rtt'],
  ['loss', 'packet-loss', 'drop-rate'],
  ['captions', 'caption'],
  ['label', 'caption', 'heading', 'name'],
  ['until', 'end', 'duration', 'stop'],
  ['time', 'start', 'at', 'from'],
  ['algorithm', 'strategy', 'method', 'policy'],
  ['target', 'node', 'server', 'on'],
  ['theme', 'mode', 'color-scheme'],
  ['mode', 'type'],
  ['delivery', 'guarantee', 'guarantees', 'semantics'],
  ['groups', 'consumers', 'consumer-groups'],
  ['no-controls', 'hide-controls', 'nocontrols'],
  ['controls', 'toolbar'],
];

/** Lower-cases a word and strips its separators. */
export const bare = (word: string): string => word.toLowerCase().replace(/[^a-z0-9]/g, '');

/** The known word that was probably meant, or undefined if none is close. */
export function nearest(word: string, known: readonly string[]): string | undefined {
  const wanted = bare(word.slice(0, 40));
  if (wanted === '') return undefined;
  const best = alikeIn(word, known);
  const alike = synonyms.filter((group) => group.some((each) => bare(each) === wanted)).flat();
  return (
    alike.find((each) => known.includes(each)) ??
    best ??
    known.find((each) => wanted.length > 2 && (bare(each).startsWith(wanted) || bare(each).endsWith(wanted)))
  );
}
