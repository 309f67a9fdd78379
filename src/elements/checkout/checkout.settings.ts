/** The attributes of `<ds-checkout>`. */
import { concept } from './checkout.concept.ts';

export const own = concept.settings;
