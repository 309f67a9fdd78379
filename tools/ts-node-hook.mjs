/** Lets Node import TypeScript: `node --import ./tools/ts-node-hook.mjs script.ts`. Types are stripped, not checked. */
import { join } from 'node:path';
import { register } from 'tsx/esm/api';
import { root } from './paths.mjs';

// tsx applies compiler options only to the files that a tsconfig includes, and this one includes them all.
register({ tsconfig: join(root, 'test/tsconfig.json') });
