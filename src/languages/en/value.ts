/** English strings for `<ds-value>`. */
export const strings = {
  'value.yes': 'yes',
  'value.no': 'no',
};

export const valueMessages = {
  'value.error.unknown-diagram': 'for="{value}": no diagram on this page has this id. Choose from: {ids}',
  'value.error.no-diagram-id': 'for="{value}": no diagram on this page has an id. Add one to the diagram',
  'value.error.stale-text':
    'The text “{written}” is out of date: the value is {actual}. Update it for readers without JavaScript',
  'value.error.unclosed-tag': 'The closing tag is missing: write <ds-value …></ds-value>',
  'value.error.missing-for': 'A <ds-value> outside a diagram needs the diagram’s id, such as for="{id}"',
  'value.error.unknown-readout': 'name="{value}" is not a readout of {tag}. Choose from: {names}',
};
