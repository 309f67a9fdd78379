import type { Role } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import type { SharedId } from '../../languages/words.ts';

/** The id of a role's name. The scene declares it, but cannot see the string tables. */
export const roleWord = (role: Role): SharedId => ROLES[role].word as SharedId;
