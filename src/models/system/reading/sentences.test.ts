import { assert } from '../../../../test/assert.ts';
import { readSystem } from './children.ts';
import { readFlowchart } from './flowchart/system.ts';
import { sentencesOf, type Sentence } from './sentences.ts';

const english = ({ template, values }: Sentence): string =>
  template.replace(/\{(\w+)\}/g, (place, name: string) => {
    const value = values[name];
    return value === undefined ? place : typeof value === 'object' ? english(value) : String(value);
  });

describe('syntax error messages', () => {
  it('give the location, the mistake and the fix', () => {
    const child = {
      localName: 'ds-node',
      attributes: [
        { name: 'name', value: 'api' },
        { name: 'worker', value: '4' },
      ],
    };
    const chart = readFlowchart('flowchart LR\n\na[Web (EU)] --> end\nsubgraph x\nb@{ shape: cylindr }');
    const { problems } = readSystem({ flow: 'a > b 60% | c 60%', chart, children: [child] });
    assert.deepEqual(sentencesOf(problems).map(english), [
      'Flowchart, line 3: A label with brackets or slashes needs quotes, such as a["Web (EU)"].',
      'Flowchart, line 3: end is a keyword. Capitalise it to use it as a name.',
      'Flowchart, line 5: Unknown shape cylindr. Did you mean cylinder?',
      'Flowchart, line 4: The subgraph x is not closed. Write end after its last line.',
      'flow, at "b 60% | c 60%": The shares add up to 120%. They are scaled to 100%.',
      '<ds-node name="api">: Unknown attribute worker. Did you mean workers?',
    ]);
  });
});
