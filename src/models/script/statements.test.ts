import { assert } from '../../../test/assert.ts';
import { statementsOf } from './statements.ts';

function assertStatements(table: Record<string, readonly string[]>): void {
  for (const [source, expected] of Object.entries(table))
    assert.deepEqual(
      statementsOf(source).map(({ line, text }) => `${line} ${text}`),
      expected,
      source,
    );
}

describe('the statements of a sequence diagram', () => {
  it('end at a semicolon, unless it ends an entity code or stands in an accessible text', () => {
    assertStatements({
      'A->>B: x ; end': ['1 A->>B: x', '1 end'],
      'opt; ; end': ['1 opt', '1 end'],
      'A->>B: x; %% why': ['1 A->>B: x'],
      'A->>B: x #59; end': ['1 A->>B: x #59; end'],
      '  accTitle: Start; end': ['1 accTitle: Start; end'],
    });
  });

  it('have a typographic arrow restored in a message, but not in a label or in prose after a semicolon', () => {
    assertStatements({
      'A → B: x': ['1 A ->> B: x'],
      'A->>B: x; B–>>A: y': ['1 A->>B: x', '1 B-->>A: y'],
      'A->>B: x; so a → b: y': ['1 A->>B: x; so a → b: y'],
      'alt a → b: y': ['1 alt a → b: y'],
      'A«->>B: x': ['1 A<<->>B: x'],
      'East–West-xB: x': ['1 East–West-xB: x'],
      'a → b': ['1 a → b'],
      'a→b ->> B: x': ['1 a→b ->> B: x'],
    });
  });

  it('keep full-width signs in a label, in a name and in the text of a message', () => {
    assertStatements({
      'alt a－＞b，c：d': ['1 alt a－＞b，c：d'],
      'Note over a，b：c，d': ['1 Note over a,b:c，d'],
      'hello，world：x': ['1 hello，world：x'],
    });
  });

  it('span lines up to their closing sign, and anything after a directive is a statement of its own', () => {
    assertStatements({
      '%%{init: {\n}\n}%% end\nopt': ['1 %%{init: {\n}\n}%%', '3 end', '4 opt'],
      '%%{a}%% opt\nend\n%%{b}%%': ['1 %%{a}%%', '1 opt', '2 end', '3 %%{b}%%'],
      '  accDescr {\none\n}\nend': ['1 accDescr {\none\n}', '4 end'],
      'actor A@{ type: queue }; end': ['1 actor A@{ type: queue }', '1 end'],
    });
  });

  it('take only their own line if nothing closes them', () => {
    assertStatements({
      'accDescr {\nend': ['1 accDescr {', '2 end'],
      '%%{init: {}\nend': ['1 %%{init: {}', '2 end'],
      '---\nend': ['1 ---', '2 end'],
    });
  });

  it('have front matter only at the start, up to a line that has nothing but its dashes', () => {
    assertStatements({
      '---\ntitle: a --- b\n  ---\nend': ['1 ---\ntitle: a --- b\n  ---', '4 end'],
      'opt\n---\nend\n---': ['1 opt', '2 ---', '3 end', '4 ---'],
    });
  });

  it('end at a fence only if the header and a statement come before it', () => {
    assertStatements({
      'sequenceDiagram\n```\nopt': ['1 sequenceDiagram', '3 opt'],
      'sequenceDiagram\nopt\nend\n```\nText': ['1 sequenceDiagram', '2 opt', '3 end', '4 ```'],
      '%%{a}%%\n%%{b}%%\nsequenceDiagram\nopt\n```\nText': [
        '1 %%{a}%%',
        '2 %%{b}%%',
        '3 sequenceDiagram',
        '4 opt',
        '5 ```',
      ],
    });
  });
});
