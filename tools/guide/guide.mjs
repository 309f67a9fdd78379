/** `npm run guide`: writes the full guide and the short version from their chapters. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';
import { guidePaths, joinGuide, writtenGuide } from './join.mjs';

for (const [version, page] of Object.entries(joinGuide()))
  if (page !== writtenGuide(version)) writeFileSync(join(root, guidePaths[version]), page);
