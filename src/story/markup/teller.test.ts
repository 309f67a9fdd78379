import { assert } from '../../../test/assert.ts';
import { conceptOf } from '../../../test/golden.ts';
import { elementIn } from '../../../test/parsed-page.ts';
import { readSettings, specsOf } from '../settings/specs.ts';
import { tellerOf } from './teller.ts';
import type { Teller } from './teller.ts';

const specs = specsOf(await conceptOf('raft-cluster'));

const raft = (attributes = '', content = ''): string =>
  `<ds-raft-cluster id="a" ${attributes}>${content}</ds-raft-cluster>`;

function assertTeller(expected: Teller, pages: readonly string[], before?: Teller): void {
  for (const html of pages) {
    const diagram = elementIn(html, 'ds-raft-cluster');
    const settings = readSettings(specs, (name) => diagram.getAttribute(name));
    assert.equal(tellerOf(diagram, settings, before), expected, html);
  }
}

describe('the teller of a story', () => {
  it('is the page if a recording, a reading step or a challenge decides its times', () => {
    assertTeller('page', [
      raft('src="run.json"'),
      `${raft()}<button commandfor="a"></button><p data-ds-for="a"></p>`,
      `${raft()}<ds-challenge for="a"></ds-challenge>`,
    ]);
  });

  it('is the author if anything is written for one particular run', () => {
    assertTeller('author', [
      ...['expect="one-leader"', 'sync="b"', 'time="1s"', 'until="1s"', 'hide="logs"', 'follow'].map((each) =>
        raft(each),
      ),
      ...['<ds-note></ds-note>', '<p data-ds="At"></p>', '<a data-ds-island="b"></a>'].map((each) => raft('', each)),
      `${raft()}<p data-ds="chart" data-ds-for="a"></p>`,
    ]);
  });

  it('is the library if nothing depends on the run', () => {
    assertTeller('library', [
      raft('nodes="3" src="" expect=""', 'Text for readers without scripts.'),
      raft('hide="logs" picture="logs"'),
      raft('hide="legend"'),
      `<article>${raft()}</article><article>${raft()}<p data-ds-for="a"></p></article>`,
    ]);
  });

  it('does not change with time or hide once the diagram is open', () => {
    assertTeller('library', [raft('time="1s" hide="logs"')], 'library');
    assertTeller('author', [raft()], 'author');
  });
});
