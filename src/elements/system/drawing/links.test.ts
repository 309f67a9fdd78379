import { assert } from '../../../../test/assert.ts';
import { contentOf } from '../graph/content.ts';
import { systemOf } from '../description.ts';
import { isHiddenStandbyLink, linesOf } from './links.ts';
import { linkReadouts } from '../../../models/system/measures/readouts.ts';
import { concept } from '../system.concept.ts';
import '../system.late.ts';
import { at, momentAt } from '../testing.ts';
import type { Setup } from '../testing.ts';
import { pictureOf } from '../../../story/picture/picture-of.ts';
import { onlyNodes } from '../../../story/text/names.ts';

const chart = (text: string, seconds = 0, more: Setup = {}) =>
  momentAt(seconds, { flow: `flowchart LR\n${text}`, ...more });

describe('the flowchart picture', () => {
  it('keeps the number and line style of call, queue and telemetry arrows', () => {
    const moment = chart('users -.-> api --> kafka --> worker; api --> db; api -.->|nightly| db; api --> Prometheus');
    const styles = moment.state.config.links.map(
      (link) =>
        `${link.id} ${linesOf(moment, link)
          .map(({ line }) => line ?? 'solid')
          .join()}`,
    );
    assert.deepEqual(
      styles.sort(),
      ['users>api dots', 'api>kafka solid', 'kafka>worker solid', 'api>db solid,dots', 'api>prometheus solid'].sort(),
    );
    assert.deepEqual(
      concept.legend(moment).flatMap(({ line, label }) => (line ? `${label} ${line}` : [])),
      ['Simulated as a call dots', 'Simulated without waiting solid'],
    );
  });

  it('draws a thick arrow with more strokes than a plain one', () => {
    const { paints } = pictureOf(concept, chart('users ==> api --> db') as never);
    const strokes = (id: string) => paints.filter((paint) => paint.form === 'line' && paint.link === id).length;
    assert.deepEqual([strokes('users>api'), strokes('api>db')], [3, 1]);
  });

  it('shows the link to a standby only once it has taken over', () => {
    const text = 'users --> api --> main[(Main)] -.-> spare[(Standby)]';
    const unseen = (seconds: number): readonly string[] => {
      const moment = chart(text, seconds, { actions: [at(1, 'crash', 'main')] });
      const { state, nowUs } = moment;
      return state.config.links.flatMap((link, n) =>
        isHiddenStandbyLink(moment, link, linkReadouts(state, n, nowUs)) ? link.id : [],
      );
    };
    assert.deepEqual([unseen(2), unseen(4)], [['api>spare'], []]);
  });

  it('shows the replica count only once', () => {
    const moment = chart('users --> api[API x3]', 0, { parts: { api: 'workers=20' } });
    const name = onlyNodes((id) => (id === 'api' ? 'API x3' : id));
    const { nodes } = contentOf({ ...moment, name }, systemOf(moment.settings).source);
    assert.equal(nodes[1]!.heading, 'API\u00a0×\u00a03');
  });
});

describe('default numbers', () => {
  it('are labelled as an example', () => {
    const parts = { users: 'rate=100', api: 'time=20ms workers=4', postgres: 'time=10ms' };
    const [assumed, given] = [momentAt(3, {}), momentAt(3, { parts })];
    assert.equal(concept.subtitle(assumed), 'Example traffic');
    assert.match(concept.subtitle(given), /requests\/s$/);
  });
});
