/** `custom-elements.json` lists exactly the public API of each element. */
import { LitElement } from 'lit';
import { defaults, TOKENS } from '../../../src/scene/palette.ts';
import { assert } from '../../assert.ts';
import { clear, elements, show } from '../support.ts';

interface Entry {
  readonly name: string;
  readonly kind?: string;
  readonly description?: string;
  readonly default?: string;
  readonly inheritedFrom?: Reference;
  readonly 'x-grammar'?: { readonly alias?: string };
}
interface Reference {
  readonly name: string;
  readonly module?: string;
  readonly package?: string;
}
interface Declaration {
  readonly name: string;
  readonly superclass: Reference;
  readonly tagName?: string;
  readonly attributes: readonly Entry[];
  readonly members: readonly Entry[];
  readonly events: readonly Entry[];
  readonly slots: readonly Entry[];
  readonly cssParts: readonly Entry[];
  readonly cssProperties: readonly Entry[];
}

const manifest = (await (await fetch('/custom-elements.json')).json()) as {
  readonly modules: readonly {
    readonly path: string;
    readonly declarations: readonly Declaration[];
    readonly exports: readonly { readonly kind: string; readonly name: string; readonly declaration: Reference }[];
  }[];
};
const declared = new Map(
  manifest.modules.flatMap(({ declarations }) => declarations).map((each) => [each.tagName ?? '', each]),
);

/** Events that the library's elements fire. */
const events = [
  'ready',
  'play',
  'pause',
  'seek',
  'step',
  'event',
  'milestone',
  'act',
  'change',
  'select',
  'violation',
  'error',
  'end',
].map((name) => `ds-${name}`);
/** Observed attributes that are not settings. */
const notSettings = ['id', 'lang', 'dir', 'data-steps-scene'];
/** Lifecycle methods and members that are internal to the library. */
const inner =
  /^(constructor|.*Callback|render|update|updated|willUpdate|createRenderRoot|performUpdate|scheduleUpdate|readSetting|writeSetting|concept|watched|journey|measures|nameOf|idOf|readoutsAt|engine|wake|wait|canWait|startUp|hasStarted|beforeConnected|prepareRender|getUpdateComplete|_.*)$/;
/** Custom properties that are not colours. */
const plain = ['--ds-font', '--ds-mono', '--ds-radius', '--ds-type'];
/** Only a diagram whose height depends on its text has these. */
const heights = ['--ds-narrow-height', '--ds-wide-height'];

const names = (entries: readonly Entry[]): string[] => entries.map(({ name }) => name).sort();

/** The public method and property names of a class and its base classes, excluding LitElement. */
function publicOf(type: typeof HTMLElement): string[] {
  const found = new Set<string>();
  for (let at = type.prototype as object; at !== LitElement.prototype; at = Object.getPrototypeOf(at) as object) {
    for (const name of Object.getOwnPropertyNames(at)) if (!inner.test(name)) found.add(name);
  }
  return [...found];
}

describe('the manifest', () => {
  afterEach(clear);

  it('exports the definition of each element from its module', () => {
    for (const { declarations, exports } of manifest.modules)
      assert.deepEqual(
        exports.flatMap((each) =>
          each.kind === 'custom-element-definition' ? `${each.name} ${each.declaration.name}` : [],
        ),
        declarations.flatMap(({ tagName, name }) => (tagName ? `${tagName} ${name}` : [])),
      );
  });

  it('refers only to classes that it declares, and to those of Lit and the platform', () => {
    const known = manifest.modules.flatMap(({ path, declarations }) =>
      declarations.map(({ name }) => `${path} ${name}`),
    );
    const references = manifest.modules.flatMap(({ declarations, exports }) => [
      ...exports.map(({ declaration }) => declaration),
      ...declarations.map(({ superclass }) => superclass),
      ...declarations.flatMap((each) =>
        Object.values(each)
          .flat()
          .flatMap((entry: Entry) => entry.inheritedFrom ?? []),
      ),
    ]);
    const named = new Set(references.map((each) => `${each.package ?? each.module} ${each.name}`));
    assert.deepEqual([...named].filter((each) => !known.includes(each)).sort(), [
      'global: HTMLElement',
      'lit LitElement',
    ]);
  });

  for (const { tag, type } of elements) {
    it(`matches the attributes, members, events and slots of <${tag}>, and describes each`, async () => {
      const declaration = declared.get(tag) ?? assert.fail(tag);
      const figure = await show(`<${tag} view="2d" paused loading="eager"></${tag}>`);
      // Every diagram observes `fault`, but some only in order to say that they do not take it.
      const isTaken = (name: string): boolean =>
        name !== 'fault' || figure.engine.session.concept.usualFaults !== undefined;

      assert.deepEqual(
        declaration.attributes.flatMap((each) => [each.name].concat(each['x-grammar']?.alias ?? [])).sort(),
        (type as unknown as { readonly observedAttributes: readonly string[] }).observedAttributes
          .filter((name) => !notSettings.includes(name) && isTaken(name))
          .sort(),
      );
      assert.deepEqual(names(declaration.events), [...events].sort());
      const members = names(declaration.members);
      assert.deepEqual(
        publicOf(type).filter((name) => !members.includes(name) && isTaken(name)),
        [],
        'members that it does not name',
      );
      assert.deepEqual(
        members.filter((name) => !(name in figure)),
        [],
        'members that are not there',
      );
      const root = figure.shadowRoot!;
      const parts = new Set([...root.querySelectorAll('[part]')].flatMap((each) => [...each.part]));
      assert.deepEqual(
        [...parts].filter((part) => !names(declaration.cssParts).includes(part)),
        [],
        'parts that it does not name',
      );
      assert.deepEqual(
        [...new Set([...root.querySelectorAll('slot')].map(({ name }) => name))].sort(),
        names(declaration.slots),
        'slots',
      );
      for (const kind of ['attributes', 'members', 'events', 'slots', 'cssParts', 'cssProperties'] as const) {
        for (const { name, description } of declaration[kind])
          assert.ok((description ?? '').length > 3, `${kind} ${name} has a description`);
      }
      const colours = declaration.cssProperties.filter(({ name }) => ![...plain, ...heights].includes(name));
      for (const { name, default: value } of colours) {
        const token = name.slice('--ds-'.length);
        assert.ok(TOKENS.includes(token), name);
        assert.equal(value, defaults('dark')[token], name);
      }
      for (const name of plain)
        assert.ok(
          declaration.cssProperties.some((each) => each.name === name),
          name,
        );
    });
  }
});
