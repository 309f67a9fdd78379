import { only } from './options.ts';

/** Whether a test of the file that is loading should run, given its title and those of its suites. */
export function isSelected(titles: readonly string[], body: unknown): boolean {
  if (!only?.shared.includes(Reflect.get(globalThis, 'dsTestFile'))) return true;
  // In a browser, a test that has a diagram only in its code uses it as an example, to test what all diagrams share.
  const code = typeof document === 'undefined' ? String(body) : '';
  return new RegExp(only.title).test(titles.join(' ')) || new RegExp(only.code).test(code);
}
