/**
 * Reads events and their fields from the sources with the type checker. Running the models instead would miss the events
 * that only rare faults produce.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { root } from '../paths.mjs';

const modelFiles = readdirSync(join(root, 'src/models'), { recursive: true })
  .map((name) => `src/models/${name.replaceAll('\\', '/')}`)
  .filter((name) => name.endsWith('.ts') && !/\.(test|contract)\.ts$|testing/.test(name))
  .sort();

/** The files that declare the objects which the element API accepts and returns. */
const apiFiles = [
  'elements/base/events',
  'story/run/snapshot',
  'story/search/types',
  'elements/base/sharing/picture-export',
  'elements/base/sharing/clip',
  'story/text/measures',
  'elements/chart/chart',
  'elements/presenter/ds-presenter',
].map((name) => `src/${name}.ts`);

const program = ts.createProgram(
  [...modelFiles, ...apiFiles].map((name) => join(root, name)),
  {
    strict: true,
    // Following the imports of `apiFiles` would load lit and three.js.
    noResolve: true,
    lib: ['lib.es2023.d.ts'],
    types: [],
    target: ts.ScriptTarget.ES2022,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    allowImportingTsExtensions: true,
  },
);
const checker = program.getTypeChecker();

/** The syntax nodes in these files that pass `test`. */
function find(files, test) {
  const found = [];
  const visit = (node) => {
    if (test(node)) found.push(node);
    ts.forEachChild(node, visit);
  };
  for (const name of files) visit(program.getSourceFile(join(root, name)));
  return found;
}

const filesOf = (folder) => modelFiles.filter((name) => name.startsWith(`src/models/${folder}/`));
const membersOf = (type) => (type.isUnion() ? type.types : [type]);
const literalsOf = (node) =>
  membersOf(checker.getTypeAtLocation(node)).flatMap((type) => (type.isStringLiteral() ? [type.value] : []));

/** The alternatives of a type, for readers: `'ok'`, `number`, `string[]`. */
const alternativesOf = (union) =>
  membersOf(union).map((type) => {
    if (type.isStringLiteral()) return `'${type.value}'`;
    if (checker.isArrayType(type) || checker.isTupleType(type))
      return `${alternativesOf(checker.getBaseTypeOfLiteralType(type.getNumberIndexType()))[0]}[]`;
    return type.flags & ts.TypeFlags.Object ? 'object' : checker.typeToString(checker.getBaseTypeOfLiteralType(type));
  });

/** Uses the initializer if there is one, because the field's own type widens `'ack'` to `string`. */
function alternativesOfField(field) {
  const initializer = field.valueDeclaration?.initializer;
  const alternatives = alternativesOf(
    initializer ? checker.getTypeAtLocation(initializer) : checker.getTypeOfSymbol(field),
  );
  return field.flags & ts.SymbolFlags.Optional ? [...alternatives, 'undefined'] : alternatives;
}

/** Each shape that an object expression can have, as a map from field name to alternatives. */
const shapesOf = (node) =>
  membersOf(checker.getTypeAtLocation(node)).map(
    (type) => new Map(type.getProperties().map((field) => [field.name, alternativesOfField(field)])),
  );

function merged(alternatives) {
  const all = [...new Set(alternatives)];
  const types = all.filter(
    (type) => !['undefined', 'never[]'].includes(type) && !(type.startsWith("'") && all.includes('string')),
  );
  return {
    optional: all.includes('undefined'),
    types: types.sort((a, b) => (a === 'null') - (b === 'null') || (a < b ? -1 : 1)),
  };
}

/** The `[type, shapes]` pairs that a call emits. */
function emittedBy({ expression, arguments: args }) {
  const callee = (expression.name ?? expression).text;
  if (callee === 'emit' && args.length === 2) return literalsOf(args[0]).map((type) => [type, shapesOf(args[1])]);
  if (callee === 'emit' && args.length === 3) {
    const shapes = shapesOf(args[1]).flatMap((ends) => shapesOf(args[2]).map((data) => new Map([...ends, ...data])));
    return literalsOf(args[0]).map((type) => [type, shapes]);
  }
  // The Raft protocol has no access to the simulation, and emits through `Outbox.report(node, what, peer, data)`.
  if (callee !== 'report' || args.length !== 4) return [];
  const peer = alternativesOf(checker.getTypeAtLocation(args[2])).map((type) => (type === 'null' ? 'undefined' : type));
  const shapes = shapesOf(args[3]).map((shape) => new Map([['node', ['string']], ['peer', peer], ...shape]));
  return literalsOf(args[1]).map((what) => [`raft.${what}`, shapes]);
}

/** The events that these folders of `src/models` emit: type → field name → `{ types, optional }`. */
export function emittedEvents(...folders) {
  const shapesByType = new Map();
  for (const [type, shapes] of find(folders.flatMap(filesOf), ts.isCallExpression).flatMap(emittedBy))
    shapesByType.set(type, [...(shapesByType.get(type) ?? []), ...shapes]);
  return new Map(
    [...shapesByType].map(([type, shapes]) => {
      const names = shapes.flatMap((shape) => [...shape.keys()]);
      const fields = names.map((name) => [name, merged(shapes.flatMap((shape) => shape.get(name) ?? 'undefined'))]);
      return [type, new Map(fields.filter(([, { types }]) => types.length > 0))];
    }),
  );
}

const interfaces = find(apiFiles, ts.isInterfaceDeclaration);

/** The fields of a public interface. Throws if one has no doc comment. */
export function fieldsOf(interfaceName) {
  const declaration = interfaces.find(({ name }) => name.text === interfaceName);
  if (!declaration) throw new Error(`Add the file that declares ${interfaceName} to tools/docs/source-facts.mjs`);
  return declaration.members.map(({ name, type, questionToken, jsDoc }) => {
    if (!jsDoc) throw new Error(`${interfaceName}.${name.text} has no doc comment`);
    const resolved = checker.getTypeFromTypeNode(type);
    const isKeywords = membersOf(resolved).every((member) => member.isStringLiteral());
    return {
      name: name.text,
      optional: questionToken !== undefined,
      types: isKeywords ? alternativesOf(resolved).sort() : [type.getText().replaceAll('readonly ', '')],
      description: jsDoc[0].comment,
    };
  });
}
