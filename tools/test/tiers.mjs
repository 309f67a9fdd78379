/** The three tiers of the tests. Together they run every test file once, and the gate runs the first two. */
import { tests, testsForNode } from './files.mjs';
import { recordedSeconds } from './times.mjs';

const seconds = recordedSeconds();

/** A Node file is quick if it takes less than this. */
const quickSeconds = 0.5;

/** The guide, the gallery, the docs and the editor. */
const siteFolders = /^(?:test\/acceptance\/(?:guide|site|docs)|test\/editor|src\/editor)\//;

function tierOf(file) {
  if (file.startsWith('test/quick/')) return 'quick';
  if (testsForNode.includes(file)) return seconds[file] >= quickSeconds ? 'slow' : 'quick';
  return siteFolders.test(file) ? 'site' : 'slow';
}

const filesOf = (tier) => tests.filter((file) => tierOf(file) === tier);

export const tiers = {
  /** `npm test` */
  quick: filesOf('quick'),
  /** `npm run test:slow` */
  slow: filesOf('slow'),
  /** `npm run test:site` */
  site: filesOf('site'),
};
