/** The two tiers of the tests. Together they run every test file once. */
import { tests, testsForNode } from './files.mjs';
import { recordedSeconds } from './times.mjs';

const seconds = recordedSeconds();

/** One pass over the whole product, and the Node files that are too quick to have a recorded time. */
const isQuick = (file) => file.startsWith('test/quick/') || (testsForNode.includes(file) && !(file in seconds));

export const tiers = {
  /** `npm test` */
  quick: tests.filter(isQuick),
  /** `npm run test:slow` */
  slow: tests.filter((file) => !isQuick(file)),
};
