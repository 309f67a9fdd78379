/** Gives the search for a key moment what it needs from the rest of the page. */
import { lastMsOf } from '../../story/figure/span.ts';
import { keyMomentOf } from '../../story/still/key-moment.ts';
import type { Diagram } from '../source/diagram.ts';
import { isScene } from './steps.ts';

const known = new WeakMap<Diagram, number>();

/** @param all - The diagrams on the page. One that follows another through `sync` shows the same moment. */
export function keyMoment(diagram: Diagram, all: Iterable<Diagram>): number {
  const diagrams = [...all];
  const rootOf = (each: Diagram): Diagram => {
    const id = String(each.settings.get('sync')).replace(/^#/, '');
    const leader = id !== '' && diagrams.find(({ figure }) => figure.id === id);
    return leader ? rootOf(leader) : each;
  };
  const root = rootOf(diagram);
  if (!known.has(root)) {
    const followers = diagrams.filter((each) => each !== root && rootOf(each) === root);
    const followersMs = followers.map(({ span, children, endMs }) => lastMsOf(span, children, endMs));
    known.set(root, keyMomentOf({ ...root, isScene: isScene(root.figure), followersMs }));
  }
  return root === diagram ? known.get(root)! : Math.min(known.get(root)!, diagram.endMs);
}
