/** The options of a test run. The runners pass them on to `test/options.ts`, because a browser has no environment. */
import { testsOf } from './element-tests.mjs';
import { tests } from './files.mjs';

const { DS_DEEP, DS_BUILT, DS_ONLY } = process.env;

export const options = {
  isDeep: Boolean(DS_DEEP),
  isBuilt: Boolean(DS_BUILT),
  only: DS_ONLY ? testsOf(DS_ONLY, tests) : undefined,
};
