/** The `ds-elements` command. Everything that needs Node is in `bin/`. Each command's code loads when it runs. */
import { version } from '../story/version.ts';
import type * as find from './find/find.ts';
import { reasonOf } from '../document/errors.ts';
import type { Machine } from './machine.ts';
import type * as report from './preview/report.ts';
import { helpFor, overview } from './usage.ts';
import type { CommandName } from './usage.ts';

export const searchBatch: typeof find.searchBatch = async (job, machine) =>
  (await import('./find/find.ts')).searchBatch(job, machine);

export const reportOn: typeof report.reportOn = async (job, machine) =>
  (await import('./preview/report.ts')).reportOn(job, machine);

const commands = {
  list: () => import('./list/list.ts'),
  new: () => import('./new/new.ts'),
  preview: () => import('./preview/preview.ts'),
  check: () => import('./check/check.ts'),
  build: () => import('./build/build.ts'),
  explain: () => import('./explain/explain.ts'),
  run: () => import('./run/run.ts'),
  attempts: () => import('./attempts/attempts.ts'),
  find: () => import('./find/find.ts'),
  poster: () => import('./poster/poster.ts'),
  image: () => import('./image/image.ts'),
} satisfies Record<CommandName, unknown>;

const isCommand = (name: string): name is CommandName => Object.hasOwn(commands, name);

const isHelp = (word: string): boolean => word === '--help' || word === '-h';

/** `help build` means `build --help`. */
const asOption = (given: readonly string[]): readonly string[] =>
  given[0] === 'help' ? [...given.slice(1), '--help'] : given;

/** Returns the exit code. */
export async function runCommand(given: readonly string[], machine: Machine): Promise<0 | 1 | 2> {
  const [name = '', ...rest] = asOption(given);
  const usage = isCommand(name) ? helpFor(name) : overview;
  if (name === '-v' || given.includes('--version')) {
    machine.print(version);
    return 0;
  }
  if ([name, ...rest].some(isHelp) && (isCommand(name) || name.startsWith('-'))) {
    machine.print(usage);
    return 0;
  }
  const { Arguments, suggestion, UsageError } = await import('./arguments.ts');
  try {
    if (!isCommand(name))
      throw new UsageError(
        name ? `${name} is not a command${suggestion(name, Object.keys(commands))}` : 'no command was given',
      );
    const args = new Arguments(rest, usage, machine);
    const { execute } = await commands[name]();
    // `build` expands its own patterns, because it treats a file that is named differently.
    if (name !== 'new' && name !== 'list' && name !== 'build') {
      const { expandPatterns } = await import('./find-pages.ts');
      args.operands.push(...(await expandPatterns(args.operands.splice(0), machine)));
    }
    const { importProtocols } = await import('./imports.ts');
    await importProtocols(args.all('import'), machine);
    const { withUrlRoots } = await import('./assets/site.ts');
    return (await execute(args, withUrlRoots(args.operands, machine))) ? 0 : 1;
  } catch (error) {
    machine.progress('');
    machine.complain(error instanceof UsageError ? `ds-elements: ${error.message}\n\n${usage}` : reasonOf(error));
    // For `find`, 1 means a violation.
    return name === 'find' ? 2 : 1;
  }
}
