/** `ds-elements new` */
import { suggestion, UsageError } from './arguments.ts';
import type { Arguments } from './arguments.ts';
import { inContext } from './machine.ts';
import type { Machine } from './machine.ts';

const templates = new Map([
  ['outage', '.md'],
  ['lesson', '.md'],
  ['sequence', '.md'],
  ['protocol', '.html'],
]);

/** Quotes a path for the suggested next command. */
const forShell = (path: string): string => (/^[\p{L}\p{N}_./\\:-]+$/u.test(path) ? path : `"${path}"`);

export async function execute({ operands }: Arguments, machine: Machine): Promise<boolean> {
  const [given = '', file, ...rest] = operands;
  const name = given.toLowerCase();
  const extension = templates.get(name);
  if (!extension)
    throw new UsageError(
      name ? `${given} is not an example${suggestion(name, [...templates.keys()])}` : 'no example was chosen',
    );
  if (rest.length > 0) throw new UsageError('expected one file name. Quote names that contain spaces');
  const host = await machine.host();
  const isFolder = file !== undefined && (/[\\/]$/.test(file) || (await host.inspect(file))?.isFolder);
  const stem = isFolder ? `${file.replace(/[\\/]+$/, '')}/${name}` : (file ?? name);
  const path = /\.[a-z]+$/i.test(stem) ? stem : stem + extension;
  if (!path.toLowerCase().endsWith(extension))
    throw new UsageError(`${path}: the ${name} example needs a file name that ends in ${extension}`);

  const bytes = await host.readPackage(`templates/${name}${extension}`);
  if (!(await inContext(`${path}: cannot be written`, () => host.create(path, bytes!))))
    throw new Error(`${path} already exists. Give another name, as in: ds-elements new ${name} my-${name}${extension}`);
  machine.print(`Created ${path}. To see it, run:\n\n  npx ds-elements preview ${forShell(path)}`);
  return true;
}
