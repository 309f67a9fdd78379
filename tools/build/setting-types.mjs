/**
 * Gives each `@setting` property its range and a setter type in the published declarations. A setting reads as one type but accepts more,
 * such as `'2s'` for a duration, and a decorated field cannot declare that.
 */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import ts from 'typescript';
import { rangeOf, specOf } from '../docs/setting-tables.mjs';
import { root } from '../paths.mjs';

const classesIn = (text) =>
  ts.createSourceFile('module.ts', text, ts.ScriptTarget.Latest, true).statements.filter(ts.isClassDeclaration);

const isSetting = (member) =>
  ts.isPropertyDeclaration(member) &&
  (ts.getDecorators(member) ?? []).some(({ expression }) => expression.expression?.getText() === 'setting');

function accessorsOf(member, className, input) {
  const [name, type] = [member.name.getText(), member.type.getText()];
  const range = rangeOf(specOf(className, name));
  const comment = member
    .getFullText()
    .slice(0, member.getLeadingTriviaWidth())
    .replace(/(?=\s+\*\/)(?<=\S)/, range);
  return `${comment}get ${name}(): ${type};\n    set ${name}(value: ${input}<${type}>);`;
}

/**
 * The accessors go into an interface that merges with the class. In the class itself, they would stop a subclass from
 * redeclaring a setting as a field.
 *
 * @param path - The path of the declaration file within `dist/`.
 */
export function withSetters(text, path) {
  const source = join(root, 'src', path.replace(/\.d\.ts$/, '.ts'));
  const code = existsSync(source) ? readFileSync(source, 'utf8') : '';
  if (!code.includes('@setting')) return text;
  const input = `import('./${relative(dirname(path), 'story/settings/settings.js').replaceAll('\\', '/')}').SettingInput`;
  let result = text;
  for (const { name, members } of classesIn(code)) {
    const settings = new Set(members.filter(isSetting).map((member) => member.name.getText()));
    if (settings.size === 0) continue;
    const declared = classesIn(text).find((each) => each.name.text === name.text);
    const fields = declared.members.filter((member) => settings.has(member.name?.getText()));
    const rest = fields.reduce((left, field) => left.replace(field.getFullText(), ''), declared.getText());
    const parameters = declared.typeParameters?.map((parameter) => parameter.getText()).join(', ');
    const accessors = fields.map((field) => accessorsOf(field, name.text, input)).join('');
    const merged = `export interface ${name.text}${parameters ? `<${parameters}>` : ''} {${accessors}\n}`;
    result = result.replace(declared.getText(), () => `${rest}\n${merged}`);
  }
  return result;
}
