import { loadOracle } from '../support/oracles.ts';

/** The oracle, and the ids of the claims that it has been asked about. */
export async function watchedOracle(slug: string) {
  const { concept, oracle } = await loadOracle(slug);
  const checked = new Set<string>();
  const claims = new Proxy(oracle.claims, {
    get(all, id: string) {
      checked.add(id);
      return all[id];
    },
  });
  return { concept, oracle: { ...oracle, claims }, checked };
}
