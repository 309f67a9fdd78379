/** Finds the names in `hide`, `data-ds-hide`, `names`, `bodies` and `cargo` that a diagram does not have, and a `trail` on one that has none. */
import { excerpt } from '../../models/kernel/grammar.ts';
import { momentOf } from '../moment.ts';
import { choicesIn, roleWordsOf } from '../picture/bodies.ts';
import { layersOf, namesIn } from '../picture/layers.ts';
import { pictureOf } from '../picture/picture-of.ts';
import { runWhenIdle } from '../run/slices.ts';
import type { Settings } from '../settings/settings.ts';
import { startRun, storyLength } from '../story.ts';
import type { Story } from '../story.ts';
import { message } from '../text/message.ts';
import { isKeyId, kindOf, meantBy, parseNames } from '../text/node-names.ts';
import type { Phrase } from '../text/strings.ts';
import { checkMessage } from './check-message.ts';
import { nearest } from './nearest.ts';
import { unknownBodies } from './unknown-bodies.ts';

export interface UnknownName {
  /** The index of the step, or -1 for the diagram's own attributes. */
  readonly step: number;
  readonly phrase: Phrase;
}

/** Nodes come and go, so the story is inspected this many times before a name counts as unknown. */
const inspections = 24;
const maxListed = 24;
const tagsWithTrail = '<ds-cap-theorem>, <ds-raft-cluster>, <ds-replication>, <ds-two-phase-commit>';

export async function unknownNames<Config extends object, State>(
  story: Story<Config, State>,
  settings: Settings,
  steps: readonly { readonly hide?: string | undefined; readonly trail?: boolean | undefined }[],
  goesOn: () => boolean = () => true,
): Promise<readonly UnknownName[]> {
  const { concept } = story;
  const layers = layersOf(concept);
  // A protocol may have a setting of its own with the same name.
  const listOf = (name: string): string => (name in concept.settings ? '' : String(settings.get(name)));
  const written = [
    ...[...parseNames(String(settings.get('names'))).byId.keys()].map((name) => ({
      name,
      attribute: 'names',
      step: -1,
    })),
    ...choicesIn(listOf('bodies')).flatMap(([name]) => (name ? { name, attribute: 'bodies', step: -1 } : [])),
    ...namesIn(listOf('hide')).map((name) => ({ name, attribute: 'hide', step: -1 })),
    ...steps.flatMap((each, step) =>
      namesIn(each.hide ?? '').map((name) => ({ name, attribute: 'data-ds-hide', step })),
    ),
  ];
  const nodes = new Map<string, string>();
  const roles = new Set<string>();
  const keys = new Set<string>();
  const wordsFor = (attribute: string, name: string): readonly string[] =>
    attribute === 'names'
      ? [...nodes.keys(), ...(isKeyId(name) ? keys : [])]
      : [...(attribute === 'bodies' ? roles : layers), ...nodes.keys(), ...nodes.values()];
  // A name may be meant for a node that only a larger setting has, such as `r2` under a slider for `replicas`.
  const keyOf = (word: string, attribute: string): string => meantBy(attribute.endsWith('hide') ? word : kindOf(word));
  const unknown = () =>
    written.filter(
      ({ name, attribute }) =>
        !wordsFor(attribute, name).some((word) => keyOf(word, attribute) === keyOf(name, attribute)),
    );
  const run = startRun(story);
  for (let at = 0; at <= inspections && unknown().length > 0; at += 1) {
    if (!(await runWhenIdle(run, (storyLength(story) * at) / inspections, goesOn))) return [];
    const moment = momentOf(story, run, { settings, step: { picture: 'auto', hide: '', follow: true } });
    const drawn = pictureOf(concept, moment).nodes;
    for (const id of [...concept.nodes(moment.state), ...drawn.map((node) => node.id)]) nodes.set(id, moment.name(id));
    for (const key of concept.keys?.(moment.state) ?? []) keys.add(key);
    for (const role of drawn.flatMap(roleWordsOf)) roles.add(role);
  }
  const listed = (all: readonly string[]): string =>
    all.slice(0, maxListed).join(', ') + (all.length > maxListed ? ', …' : '');
  const bodies = unknownBodies(listOf('bodies'), listOf('cargo')).map((phrase) => ({ step: -1, phrase }));
  const names = unknown().map(({ name, attribute, step }) => {
    const values = { attribute, name: excerpt(name), nodes: listed([...nodes.keys()]) };
    const why =
      attribute === 'names'
        ? keys.size > 0 && isKeyId(name)
          ? checkMessage('markup.unknown-key', { ...values, keys: listed([...keys]) })
          : checkMessage('markup.unknown-node', values)
        : attribute === 'bodies'
          ? checkMessage('markup.unknown-role', { ...values, roles: [...roles].join(', ') })
          : checkMessage('markup.unknown-layer', { ...values, layers: layers.join(', ') });
    // `n9` is equally close to every node id.
    const other = name.length > 2 ? nearest(name, wordsFor(attribute, name)) : undefined;
    return { step, phrase: other === undefined ? why : message('error.did-you-mean', { why, other }) };
  });
  const trails = [listOf('trail') === 'true', ...steps.map(({ trail }) => trail)].flatMap((isOn, at) => {
    const values = { attribute: at > 0 ? 'data-ds-trail' : 'trail', tags: tagsWithTrail };
    return isOn && !concept.trail ? { step: at - 1, phrase: checkMessage('markup.no-trail', values) } : [];
  });
  return [...names, ...bodies, ...trails];
}
