/** Folders and commands for the hosts, which are installed once and kept outside the project. */
import { appendFileSync, existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import spawn from 'cross-spawn';

export const cache = resolve(process.env.HOSTS_CACHE ?? join(homedir(), '.cache/ds-elements-hosts'));

/** A host could not be checked, because this machine lacks something that it needs. */
export class NotInstalled extends Error {
  constructor(what) {
    super(`${what} is not installed. See "Hosts" in docs/developing.md.`);
  }
}

export const missingProgram = (programs) =>
  programs.find((program) => spawn.sync('sh', ['-c', `command -v ${program}`]).status !== 0);

export function requirePrograms(programs) {
  const missing = missingProgram(programs);
  if (missing) throw new NotInstalled(missing);
}

export function run(cwd, command, ...args) {
  const env = { ...process.env, ASTRO_TELEMETRY_DISABLED: '1', NO_UPDATE_NOTIFIER: '1' };
  const { status, stdout, stderr, error } = spawn.sync(command, args, { cwd, env, encoding: 'utf8', timeout: 900_000 });
  if (error?.code === 'ENOENT') throw new NotInstalled(command);
  if (status !== 0) throw new Error(`${command} ${args.join(' ')}\n${stdout}${stderr}`);
  return stdout;
}

/** Appends to files, creating them if necessary. */
export function append(folder, files) {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    appendFileSync(join(folder, name), text);
  }
}

/** Returns a folder that contains only these npm packages. */
export function install(name, packages) {
  const folder = join(cache, name);
  mkdirSync(folder, { recursive: true });
  for (const entry of readdirSync(folder))
    if (!/^(node_modules|package(-lock)?\.json)$/.test(entry)) rmSync(join(folder, entry), { recursive: true });
  if (!existsSync(join(folder, 'package.json'))) writeFileSync(join(folder, 'package.json'), '{ "private": true }');
  // The tarball changes while its version stays the same.
  rmSync(join(folder, 'node_modules/ds-elements'), { recursive: true, force: true });
  run(folder, 'npm', 'install', '--no-audit', '--no-fund', '--prefer-offline', '--save-exact', ...packages);
  return folder;
}
