import { only } from './options.ts';

/** Whether a test of the file that is loading should run, given its title and those of its suites. */
export function isSelected(titles: readonly string[], body: unknown): boolean {
  if (!only?.shared.includes(Reflect.get(globalThis, 'dsTestFile'))) return true;
  const code = typeof document === 'undefined' ? only.code : only.browserCode;
  return new RegExp(only.title).test(titles.join(' ')) || new RegExp(code).test(String(body));
}
