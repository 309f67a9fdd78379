/** Counts the lines of a TypeScript file that hold code. Runs in Node. */
import type * as TypeScript from 'typescript';

// A variable specifier keeps the compiler out of the tests' bundle.
const compiler = 'typescript';

/**
 * The number of lines that are not blank, a comment or part of an import statement. It takes a parser to tell, because
 * strings, templates and regular expressions may contain the characters that start a comment.
 */
export async function countLinesOfCode(text: string): Promise<number> {
  const { default: ts } = (await import(compiler)) as { default: typeof TypeScript };
  const file = ts.createSourceFile('file.ts', text, ts.ScriptTarget.Latest);

  const tokensOf = (node: TypeScript.Node): TypeScript.Node[] => {
    if (ts.isImportDeclaration(node) || ts.isJSDoc(node)) return [];
    return ts.isToken(node) ? [node] : node.getChildren(file).flatMap(tokensOf);
  };

  // A template is a token that may span several lines, and some of them may be blank.
  const linesOf = (token: TypeScript.Node): number[] => {
    const first = file.getLineAndCharacterOfPosition(token.getStart(file)).line;
    const parts = token.getText(file).split('\n');
    return parts.flatMap((part, offset) => (part.trim() === '' ? [] : [first + offset]));
  };

  return new Set(tokensOf(file).flatMap(linesOf)).size;
}
