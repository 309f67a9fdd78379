import { keyName } from '../../story/text/node-names.ts';
import type { DisplayNames } from '../../story/text/names.ts';

/** `names` does not change the run, so such a key has the hash of its old name. Nothing may call that the hash of the new one. */
export const isRenamed = (name: DisplayNames, key: string): boolean => keyName(name, key) !== key;
