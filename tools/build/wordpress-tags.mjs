/** The WordPress plugin's allow-list. */
import { childTags } from '../docs/child-tags.mjs';

/** For each tag: its attributes with their allowed values, if any, and a summary to use as fallback text. */
export function allowedTags(manifest) {
  const elements = manifest.modules.flatMap(({ declarations }) => declarations).filter(({ tagName }) => tagName);

  /** The argument names of all elements' actions. */
  const given = elements.flatMap((element) => (element['x-actions'] ?? []).flatMap((action) => action.arguments));
  /** `do="set"` takes any setting as an attribute. */
  const settings = [
    ...elements.flatMap(({ attributes = [] }) => attributes.map(({ name }) => name)),
    ...Object.values(childTags).flatMap((attributes) => attributes.map(([name]) => name)),
  ];
  const children = Object.fromEntries(
    Object.entries(childTags).map(([tag, attributes]) => {
      const names = attributes.map(([name]) => name);
      return [
        tag,
        tag === 'ds-at' ? [...new Set([...names, 'name', 'value', 'groups', ...given, ...settings])] : names,
      ];
    }),
  );

  return Object.fromEntries([
    ...elements.map(({ tagName, summary, attributes = [] }) => [
      tagName,
      {
        attributes: Object.fromEntries(attributes.map((each) => [each.name, each['x-grammar']?.words ?? []])),
        summary,
      },
    ]),
    ...Object.entries(children).map(([tag, names]) => [
      tag,
      { attributes: Object.fromEntries(names.map((name) => [name, []])) },
    ]),
  ]);
}
