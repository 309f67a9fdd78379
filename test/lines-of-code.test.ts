import { assert } from './assert.ts';
import { countLinesOfCode } from './lines-of-code.ts';

const count = (...lines: string[]): Promise<number> => countLinesOfCode(`${lines.join('\n')}\n`);

describe('the count of lines of code', () => {
  it('leaves out blank lines and comments', async () => {
    assert.equal(await count('// One.', '', '/**', ' * Two.', ' */', 'run();', '  ', '/*', 'stop();', '*/'), 1);
    assert.equal(await count('function run() {', '  // Nothing.', '}', '/** The end. */'), 2);
  });

  it('includes a line that has both code and a comment', async () => {
    assert.equal(await count('run(); // One.', '/* Two,', 'three. */ stop();'), 2);
  });

  it('leaves out import statements of any length, but not dynamic imports', async () => {
    assert.equal(await count("import './a.ts';", 'import type {', '  B,', '  C,', "} from './b.ts';"), 0);
    assert.equal(await count("import('./a.ts');", 'import.meta.resolve(path);'), 2);
  });

  it('includes the lines of a template that look like comments or imports, but not its blank lines', async () => {
    assert.equal(await count('const text = `', '// One.', '', '/* ${two}', "import 'three';", '`;', 'run();'), 6);
  });

  it('finds no comment in a string or a regular expression', async () => {
    assert.equal(await count("glob('src/*');", 'match(/[/*`]/);', 'run();', '// One. */'), 3);
  });
});
