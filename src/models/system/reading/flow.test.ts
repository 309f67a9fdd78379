import { assert } from '../../../../test/assert.ts';
import { readFlow } from './flow.ts';

/** Formats each parsed name with its calls in flow syntax: `a(b 90% | c 10%, d)`. */
const written = (flow: string, owner?: string): string =>
  readFlow(flow, owner)
    .nodes.map(({ name, calls }) => {
      const said = calls.map((together) =>
        together
          .map((choice) =>
            choice.map(({ to, share }) => (share === 1 ? to : `${to} ${Math.round(share * 1000) / 10}%`)).join(' | '),
          )
          .join(' + '),
      );
      return said.length ? `${name}(${said.join(', ')})` : name;
    })
    .join(' ');

const problems = (flow: string): readonly string[] =>
  readFlow(flow).problems.map(({ code, line, column, piece }) => `${code} ${line}:${column} ${piece}`);

describe('flow', () => {
  it('parses chains of calls', () => {
    assert.equal(written('readers > cdn > api > postgres'), 'readers(cdn) cdn(api) api(postgres) postgres');
    assert.equal(written('a > b > c; b > d'), 'a(b) b(c, d) c d');
    assert.equal(written('a > b + c > d'), 'a(b + c) b(d) c(d) d');
    assert.equal(written('db < api < web'), 'db api(db) web(api)');
  });

  it('gives choice the highest precedence, then parallel, then sequential calls', () => {
    assert.equal(written('a > b 90% | c 10% + d, e'), 'a(b 90% | c 10% + d, e) b c d e');
    assert.equal(written('a > b, c + d | e'), 'a(b, c + d 50% | e 50%) b c d e');
  });

  it('splits the remainder among callees without a share', () => {
    assert.equal(written('a > b 60% | c | d'), 'a(b 60% | c 20% | d 20%) b c d');
    assert.equal(written('a > b 33% | c 33% | d 33%'), 'a(b 33.3% | c 33.3% | d 33.3%) b c d');
    assert.deepEqual(problems('a > b 33% | c 33% | d 33%'), []);
  });

  it('ignores case, and accepts spaces, quoted names and line continuations', () => {
    assert.equal(
      written('Web shop > Orders\norders > MySQL 8;\n\n web  SHOP > “C++ > Rust”'),
      'Web shop(Orders, C++ > Rust) Orders(MySQL 8) MySQL 8 C++ > Rust',
    );
    assert.equal(written("reader's phone > 'my api'"), "reader's phone(my api) my api");
    assert.equal(written('a >\n b\n + c\n > d'), 'a(b + c) b(d) c(d) d');
  });

  it('tolerates characters substituted by editors and keyboards', () => {
    const meant = 'a(b) b(c 12.5% | d 87.5%) c d';
    for (const flow of [
      'a &gt; b &gt; c 12.5% | d 87.5%',
      'a &amp;gt; b &#62; c 12,5% | d 87,5%',
      'a → b –> c 12,5 %|d 87,5 %',
      'a-->b==>c: 12.5% | d (87.5%)',
      'a\u00a0＞ b\u200b ＞ 12.5% c ｜ 87.5% d',
      '„a“ > «b» > "c" 12.5% | ‘d’',
      'a > b > c 0.125 | d 0.875',
    ])
      assert.equal(written(flow), meant, flow);
  });

  it('reports the position of each error and parses the rest', () => {
    assert.deepEqual(problems(' '), ['empty 1:1 ']);
    assert.deepEqual(problems('a > b >'), ['missing 1:1 a > b >']);
    assert.deepEqual(problems('a > b;\nc > , d'), ['missing 2:1 c > ,']);
    assert.deepEqual(problems('a > "b > c'), ['quote 1:5 "b >']);
    assert.deepEqual(problems('a > b 60% | c 70%'), ['shares 1:5 b 60% | c 70%']);
    assert.deepEqual(problems('a > b 100% | c'), ['shares 1:5 b 100% | c']);
    assert.deepEqual(problems('a 50% > b 10%'), ['share 1:1 a 50% >', 'share 1:9 b 10%']);
    assert.equal(written('a > b;\n > c > , d'), 'a(b) b c(d) d');
    assert.equal(written('a > b 60% | c 90%'), 'a(b 40% | c 60%) b c');
    assert.equal(readFlow('a > b 60% | c 70%').problems[0]?.values?.['sum'], 130);
    assert.deepEqual(problems(`a > ${'x'.repeat(80)}`).length, 1);
    assert.deepEqual(problems('a > (b, c) > d workers=4'), [
      'special-characters 1:5 (b,',
      'special-characters 1:9 c) >',
      'special-characters 1:14 d workers=4',
    ]);
    assert.deepEqual(problems('a > b & c'), ['ampersand 1:5 b & c']);
    assert.deepEqual(problems('users api postgres'), ['single-part 1:1 users api postgres']);
    assert.deepEqual(problems('users > api x3; jobs > api x2'), ['replica-count 1:24 api x2']);
    assert.deepEqual(problems('users > "api x3" > linux3'), []);
    assert.deepEqual(problems('a > "b & c", Web (EU)'), []);
  });

  it('parses the calls attribute of a node', () => {
    assert.equal(
      written('redis, Postgres + api > stripe', 'API'),
      'API(redis, Postgres + API, stripe) redis(stripe) Postgres(stripe) stripe',
    );
    assert.equal(written('', 'API'), 'API');
  });

  it('handles random and oversized input', () => {
    const signs = [
      '>',
      ';',
      ',',
      '+',
      '|',
      ' ',
      '"',
      "'",
      '“',
      '\n',
      '-',
      '90%',
      '&gt;',
      'a',
      'B',
      '0.5',
      '<',
      '→',
      '%',
      ')',
      '\u2060',
    ];
    let state = 7;
    const next = (below: number): number => {
      state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
      return Math.floor((state / 2 ** 32) * below);
    };
    for (let run = 0; run < 2000; run++) {
      const flow = Array.from({ length: next(30) }, () => signs[next(signs.length)]).join('');
      for (const { name, calls } of readFlow(flow).nodes) {
        assert.equal(name, name.trim(), flow);
        assert.ok(name !== '', flow);
        for (const choice of calls.flat()) {
          const sum = choice.reduce((total, { share }) => total + share, 0);
          assert.ok(Math.abs(sum - 1) < 1e-9, flow);
        }
      }
    }
    for (const sign of [...signs, 'a+', 'a>', 'ab+cd,', '- ', '\n '])
      assert.ok(readFlow(sign.repeat(100_000)).nodes.length <= 256);
  });
});
