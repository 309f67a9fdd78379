import { reviewSystem } from '../review/review.ts';
import { searchSeeds } from '../seeds/search.ts';

/** The long work of the panels. Each takes an order, and a function that sends its progress. */
export const jobs = { reviewSystem, searchSeeds };

export type Jobs = typeof jobs;
export type OrderOf<Name extends keyof Jobs> = Parameters<Jobs[Name]>[0];
export type ProgressOf<Name extends keyof Jobs> = Parameters<Parameters<Jobs[Name]>[1]>[0];
