/** The reference page of the command's options, made from its help. */
import { importFile } from '../paths.mjs';

await import('../ts-node-hook.mjs');
const { importUsage, purposes, usages } = await importFile('src/cli/usage.ts');

/** @param {string} text */
const fenced = (text) => `\`\`\`text\n${text}\n\`\`\``;

export const commandsPage = () =>
  [
    '# Command options',
    'This is what `ds-elements help <command>` prints. [Command line](../command-line.md) shows how to run the commands. Every command also takes this option:',
    fenced(importUsage),
    ...Object.entries(usages).flatMap(([name, usage]) => [`## ${name}`, `${purposes[name]}.`, fenced(usage)]),
  ].join('\n\n');
