/** Checks every scenario of a concept for legibility defects. */
import { conceptOf } from '../../golden.ts';
import { pairs } from '../../sample.ts';
import { defectsOf } from './label-defects.ts';
import { moments, seenAt } from './moments.ts';
import type { Sample } from './moments.ts';
import { allOutOfView } from './caption-subjects.ts';

/**
 * Lists the defects in a sample of every scenario, or of the one named by `only`. `seed` defaults to the scenario's
 * seed.
 */
export async function look(
  slug: string,
  { count, names, seed, only }: Pick<Sample, 'count' | 'names'> & { readonly seed?: string; readonly only?: string },
): Promise<readonly string[]> {
  const concept = await conceptOf(slug);
  const found: string[] = [];
  for (const [scenario, { seed: own = 1 }] of concept.scenarios) {
    if (only !== undefined && scenario !== only) continue;
    const sample = { scenario, count, seed: seed ?? String(own), ...(names !== undefined && { names }) };
    for (const seen of moments(concept, sample))
      for (const { kind, what } of defectsOf(seen)) found.push(`${seen.where}: ${kind}: ${what}`);
  }
  return found;
}

/** Stage sizes in px above the reading steps, on 320 × 568 and 360 × 640 px screens. */
const small = [
  [274, 204],
  [314, 230],
] as const;

/** Lists truncated or missing names on the smallest stages, at `count` moments of every scenario. */
export async function lookSmall(slug: string, count = 1): Promise<readonly string[]> {
  const concept = await conceptOf(slug);
  const inset = { top: 0, right: 0, bottom: 0, left: 0 };
  // Names get their short forms on the larger stage already.
  const room = concept.isCrowded && { width: small[1][0], height: small[1][1] };
  const found: string[] = [];
  for (const [[scenario, { seed = 1 }], [width, height]] of pairs([...concept.scenarios], small, slug))
    for (const { picture, where } of moments(concept, { scenario, seed: String(seed), count, room }, [390]))
      for (const { kind, what } of defectsOf(seenAt(picture, width, where, { width, height, inset })))
        if (kind === 'clipped' || kind === 'nameless') found.push(`${where}: ${kind}: ${what}`);
  return found;
}

/**
 * Checks 20 moments of every scenario for `npm run test:deep`. Returns the defects, or null. Seed 1 means the
 * scenario's own seed.
 */
export async function lookDeep(slug: string, seed: number): Promise<string | null> {
  const found = [
    ...(await look(slug, { count: 20, ...(seed > 1 && { seed: String(seed) }) })),
    ...(seed > 1 ? [] : await allOutOfView(slug, true)),
  ];
  return found.length === 0 ? null : `${found.length} defects, first ${found[0]}`;
}
