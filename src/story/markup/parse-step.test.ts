import { assert } from '../../../test/assert.ts';
import { elementIn } from '../../../test/parsed-page.ts';
import { idsOf, inEnglish } from '../text/message.ts';
import { answersIn, answerText, hasAnswers, isOn, parseReadout, parseStep, wordsIn } from './parse-step.ts';
import { isAlternative, turnOf } from './turn.ts';

function parse(attributes: string, content = '') {
  const step = elementIn(`<div data-ds-for="a" class="step" ${attributes}>${content}</div>`);
  return parseStep({ localName: step.localName, attributes: step.attributes, ...wordsIn(step) });
}

const problemsOf = (attributes: string): string[] => parse(attributes).problems?.map(inEnglish) ?? [];
const bare = { timeMs: null, untilMs: null, commands: [], text: '' };

describe('a reading step', () => {
  it('has a field for each attribute that is written, and no others', () => {
    for (const [attributes, fields] of [
      ['', {}],
      ['data-ds-time="1s" data-ds-until="1s"', { timeMs: 1000, untilMs: 1000 }],
      ['data-ds-until="2s"', { untilMs: 2000 }],
      ['data-ds-message="Pay"', { message: 'Pay' }],
      ['data-ds-expect="term=1"', { expect: 'term=1' }],
      ['data-ds-picture=" logs "', { picture: 'logs' }],
      ['data-ds-picture=" "', {}],
      ['data-ds-hide=""', { hide: '' }],
      ['data-ds-follow data-ds-trail="off"', { follow: true, trail: false }],
      ['data-ds-readout="term: Term"', { readout: { name: 'term', label: 'Term' } }],
      ['data-ds-still', { isStill: true }],
    ] as const)
      assert.deepEqual(parse(attributes), { ...bare, ...fields }, attributes);
  });

  it('gives its target to the commands that have none', () => {
    assert.deepEqual(parse('data-ds-do="crash; crash n2" data-ds-target="n1"').commands, [
      { action: 'crash', target: 'n1' },
      { action: 'crash', target: 'n2' },
    ]);
  });

  it('looks where its attribute says, or else where its last look command does', () => {
    const commands = 'data-ds-do="look n1; look n2; look n3; heal"';
    assert.deepEqual(parse(commands), { ...bare, commands: [{ action: 'heal' }], look: 'n3' });
    assert.equal(parse(`${commands} data-ds-look="n4"`).look, 'n4');
  });

  it('says which attribute is invalid, and what it uses instead', () => {
    for (const [attributes, problem] of [
      ['data-ds-time="soon"', 'data-ds-time="soon" is not a duration such as 150ms or 2s; using none'],
      ['data-ds-time="-1s"', 'data-ds-time="-1s" is not a duration such as 150ms or 2s; using 0'],
      ['data-ds-time="2s" data-ds-until="1s"', 'data-ds-until="1s": it is before the step starts; using 2s'],
      [
        'data-ds-message="Pay" data-ds-until="1s"',
        'data-ds-until="1s": data-ds-message already says where the step stops; using none',
      ],
      ['data-ds-do=""', 'data-ds-do="": the action is missing; using none'],
      ['data-ds-hide="“logs"', 'data-ds-hide="“logs" is not a list of at most 1024 items; using none'],
      ['data-ds-tiem="1s"', '<div> has no attribute data-ds-tiem'],
    ] as const)
      assert.deepEqual(problemsOf(attributes), [problem]);
  });

  it('checks the value of a view command', () => {
    const reasonsFor = (commands: string) => parse(`data-ds-do="${commands}"`).problems?.map((each) => idsOf(each)[1]);
    const valid = 'seek 0; seek time=2s; step; step -1000; step n=3; pace 0.5; pace value=1000000; pause';
    assert.equal(reasonsFor(valid), undefined);
    for (const command of [
      'seek',
      'seek soon',
      'seek time=-1s',
      'step 1.5',
      'step 1001',
      'pace',
      'pace 0',
      'pace 1000001',
    ])
      assert.deepEqual(reasonsFor(command), [`command.invalid-${command.split(' ')[0]}`], command);
  });

  it('points at each target once, by its attribute or its words', () => {
    const words = '<b data-ds-point="n1">It</b> asks <b data-ds-point>Node B</b>, and <b data-ds-point="n1">waits</b>';
    assert.deepEqual(parse('', words), { ...bare, text: 'It asks Node B, and waits', points: ['n1', 'Node B'] });
  });

  it('keeps its answers apart from its text, and without their positions', () => {
    const content = 'Why?<p data-ds-answer><b data-ds-position>3:</b> A\n  quorum. </p>';
    const step = elementIn(`<div>${content}</div>`);
    assert.equal(parse('', content).text, 'Why?');
    assert.deepEqual([hasAnswers(step), hasAnswers(elementIn('<div>Why?</div>'))], [true, false]);
    assert.equal(answerText(answersIn(step)[0]!), 'A quorum.');
  });

  it('has bounded texts', () => {
    const long = 'x'.repeat(5000);
    const names = ['target', 'look', 'picture', 'readout', 'message'];
    const attributes = names.map((name) => `data-ds-${name}="${long}"`).join(' ');
    const step = parse(`data-ds-do="crash" ${attributes}`, `<b data-ds-point>${long}</b>`);
    const { commands, look, picture, readout, points, message, text } = step;
    assert.deepEqual(
      [commands[0]!.target, look, picture, readout!.name, points![0], message, text].map((each) => each!.length),
      [256, 256, 256, 256, 256, 1024, 4096],
    );
  });

  it('names a readout, with an optional label', () => {
    assert.deepEqual(['staleReads：  Wrong\n answers: all ', ' term ', 'None'].map(parseReadout), [
      { name: 'staleReads', label: 'Wrong answers: all' },
      { name: 'term', label: '' },
      { name: '', label: '' },
    ]);
  });

  it('takes a boolean attribute as on, unless its value says otherwise', () => {
    assert.deepEqual(['', 'true', 'yes', 'false', ' No ', 'OFF', '0'].filter(isOn), ['', 'true', 'yes']);
  });
});

describe('a button’s turn', () => {
  const button = (attributes: string) => elementIn(`<button ${attributes}></button>`);

  it('lasts for a valid duration, and reports any other', () => {
    assert.deepEqual([turnOf(button('')), turnOf(button('data-ds-turn="2s"'))], [{}, { turnMs: 2000 }]);
    for (const value of ['soon', '-1s']) {
      const { turnMs, problem } = turnOf(button(`data-ds-turn="${value}"`));
      assert.equal(turnMs, undefined);
      assert.equal(inEnglish(problem!), `data-ds-turn="${value}" is not a duration such as 150ms or 2s; using none`);
    }
  });

  it('is an alternative only if the button says so', () => {
    const buttons = ['', 'data-ds-alternative', 'data-ds-alternative="false"'].map(button);
    assert.deepEqual(buttons.map(isAlternative), [false, true, false]);
  });
});
