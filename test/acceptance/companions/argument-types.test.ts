/** Holds the declared types of arguments to the models, and to the signatures in the reference. */
import type { ActionArguments } from '../../../src/models/kernel/model.ts';
import type { Concept } from '../../../src/story/concept.ts';
import { declaredType, faultTypes, modelTypes } from '../../../src/story/run/argument-types.ts';
import { Run } from '../../../src/story/run/run.ts';
import { specsOf } from '../../../src/story/settings/specs.ts';
import { assert } from '../../assert.ts';
import { conceptOf, runOf, slugs } from '../../golden.ts';

type AnyConcept = Concept<object, unknown>;

// These have no types. A computed URL stops the compiler from looking for them.
const docsOf = (name: string) => import(new URL(`../../../tools/docs/diagrams/${name}.mjs`, import.meta.url).href);

/** The arguments that the reference lists, by action. `npm test` compares its actions with those of the model. */
async function documentedArguments(slug: string, { protocol }: AnyConcept): Promise<Map<string, string[]>> {
  const own = await docsOf(slug);
  const { actions } = protocol ? (await docsOf('protocol')).withProtocolDocs(own) : own;
  return new Map(
    Object.keys(actions).map((signature) => {
      const [action, ...names] = signature.match(/[\w-]+/g)!;
      return [action, names];
    }),
  );
}

/** The arguments that the model asks for when it runs an action without a target, on a node and on a link. */
function argumentsRead(concept: AnyConcept, action: string): string[] {
  const { recipe, timeline } = runOf(concept, { scenario: 'none', seed: '1' });
  const [first, second] = concept.nodes(timeline.state);
  const names = new Set<string>();
  const args = new Proxy<ActionArguments>({}, { get: (_, name) => void names.add(String(name)) });
  const actions = [undefined, first, `${first}>${second}`].map((target) => ({ timeMs: 0, action, target, args }));
  new Run(concept, specsOf(concept), { ...recipe, actions }).seek(0.001);
  return [...names];
}

/** By action, the arguments that are documented or read. The value of `set` has the type of its setting. */
async function argumentsOf(slug: string, concept: AnyConcept): Promise<Map<string, string[]>> {
  const documented = await documentedArguments(slug, concept);
  const actions = new Set([...documented.keys(), ...concept.actions.map(({ action }) => action)]);
  actions.delete('set');
  return new Map(
    [...actions].map((action) => [
      action,
      [...new Set([...(documented.get(action) ?? []), ...argumentsRead(concept, action)])],
    ]),
  );
}

describe('the declared types', () => {
  for (const slug of slugs)
    it(`cover every argument of every action of ${slug}, and no other`, async () => {
      const concept = await conceptOf(slug);
      const all = await argumentsOf(slug, concept);
      const undeclared = [...all].flatMap(([action, names]) =>
        names.filter((name) => !declaredType(concept, action, name)).map((name) => `${action} ${name}`),
      );
      assert.deepEqual(undeclared, [], 'declare these in src/story/run/argument-types.ts, or in the protocol');
      const declared = { ...faultTypes, ...modelTypes[concept.model.slug] };
      const unused = Object.entries(declared).flatMap(([action, types]) =>
        Object.keys(types)
          .filter((name) => (all.has(action) ? !all.get(action)!.includes(name) : !(action in faultTypes)))
          .map((name) => `${action} ${name}`),
      );
      assert.deepEqual(unused, [], 'the model has no such arguments');
    });
});
