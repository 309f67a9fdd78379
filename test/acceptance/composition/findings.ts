/** Plays a story, and lists the rules of composition that it breaks. */
import { faultsAtRest, faultsInMotion, hasSlabs, isComposed } from './rules.ts';
import { widths } from './stories.ts';
import type { Story } from './stories.ts';

const shares = Array.from({ length: 9 }, (_, at) => at / 8);

export async function findingsOf(story: Story): Promise<string[]> {
  const { sights } = await story.sights(shares);
  return widths.flatMap((width) => {
    const all = sights.flatMap((sight) => sight[width] ?? []);
    if (all.some(hasSlabs)) return `${story.name} at ${width} px: slabs`;
    const seen = all.filter(isComposed);
    if (seen.length === 0) return [];
    const faults = new Set([...faultsAtRest(seen.at(-1)!), ...faultsInMotion(seen)]);
    return [...faults].map((fault) => `${story.name} at ${width} px: ${fault}`);
  });
}
