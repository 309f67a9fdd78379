import { assert } from '../../../test/assert.ts';
import { inEnglish } from '../text/message.ts';
import { translator } from '../text/strings.ts';
import { failedConditions } from './readout-conditions.ts';
import type { Measured } from './readout-conditions.ts';
import { onlyNodes } from '../text/names.ts';

const measured: Measured = {
  readouts: {
    inDoubt: 3,
    success: 0.754,
    p99: 1500,
    p50: null,
    leader: 'n1',
    primaries: ['n1', 'n3'],
    alerts: [],
    atomic: true,
    calls: { 'api>db': 140 },
  },
  measures: {
    inDoubt: 'count',
    success: 'share',
    p99: 'ms',
    p50: 'ms',
    leader: 'name',
    primaries: 'name',
    alerts: 'word',
    atomic: 'yes-no',
    'calls.<link>': 'per-second',
  },
  text: translator('en'),
  nameOf: onlyNodes((id) => (id === 'n1' ? 'New York' : id)),
  idOf: (name) => (name === 'New York' ? 'n1' : name),
};
const failures = (written: string): string[] => failedConditions(written, measured).map(({ why }) => inEnglish(why));

describe('conditions on readouts', () => {
  it('accept the spellings that people and editors use', () => {
    for (const written of [
      'inDoubt=3; inDoubt>=3; inDoubt<=3; inDoubt!=2;',
      '“In-Doubt == 3”',
      'inDoubt &gt;= 1 && inDoubt ≤ 3',
      'inDoubt＝３；atomic=Yes',
      'success=75%; success>0,75',
      'p99=1,5 s; p99<2000',
      'p50=none; alerts=none; leader!=none',
      'leader=New York; leader=N1; primaries=n3,n1',
      'calls.api>db>100/s; calls.api > db = 140',
    ])
      assert.deepEqual(failures(written), [], written);
  });

  it('report the actual value or the mistake', () => {
    for (const [written, expected] of [
      ['inDoubt>3', /^inDoubt is 3;/],
      ['inDoubt<3', /^inDoubt is 3;/],
      ['success=1', /is 75%/],
      ['p50<1s', /is none/],
      ['atomic=false', /is true/],
      ['primaries=n1', /is New York and n3/],
      ['inDobt=0', /not a readout.*inDoubt/],
      ['calls.web=none', /use one of calls.api>db/],
      ['calls.constructor=1', /not a readout/],
      ['success<95', /such as 95%/],
      ['atomic=maybe', /such as true/],
      ['leader>n1', /use = or !=/],
      ['inDoubt=3, atomic=true', /semicolons/],
      ['atomic', /semicolons/],
      ['', /semicolons/],
      ['a'.repeat(5000), /longer than 4096/],
    ] as const)
      assert.match(failures(written).join(), expected);
  });

  it('never throw or hold together with their opposite, for combinations of names and symbols', () => {
    const pieces = [
      ...Object.keys(measured.readouts),
      '',
      '.',
      '>',
      '=',
      '!',
      '3',
      '%',
      'none',
      'n1',
      '"',
      '__proto__',
    ];
    for (const a of pieces)
      for (const b of pieces)
        for (const [is, isNot] of [
          ['=', '!='],
          ['<', '>='],
          ['>', '<='],
        ])
          assert.ok(failures(`${a} ${is} ${b}; ${a} ${isNot} ${b}`).length > 0, `${a} ${is} ${b}`);
  });
});
