/** The controls below the first example of a reference page, which imports this. */
import '../forms/forms.css';
import '../playground/attribute-fields.css';

export { encodeLink } from '../links/link.ts';
export { startTagOf } from '../links/written-tag.ts';
export { AttributeFields } from '../playground/attribute-fields.ts';
