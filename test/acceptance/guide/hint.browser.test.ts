/** On a phone, a step's text starts right below the diagram, so the hint that nodes can be selected must fit inside. */
import { assert } from '../../assert.ts';
import { until } from '../../until.ts';
import { leave, visit } from '../visit.ts';

describe('the hint that nodes can be selected', () => {
  afterEach(leave);

  it('covers neither the text of its step nor the picture on a phone', async () => {
    const { one } = await visit('/demo/index.html#ring-all', { width: 390, height: 664 });
    const diagram = one('#ring');
    const boxesOf = (selector: string): DOMRect[] =>
      [...(diagram.shadowRoot?.querySelectorAll(selector) ?? [])].map((each) => each.getBoundingClientRect());
    await until(() => ['[part=hint]', '.node', '.play'].every((each) => boxesOf(each)[0]?.height), 'the hint');

    const hint = () => boxesOf('[part=hint]')[0]!;
    assert.ok(hint().bottom <= diagram.getBoundingClientRect().bottom);
    assert.ok(hint().right <= boxesOf('.play')[0]!.left);
    await until(
      () => boxesOf('.node, .type > :not(i)').every(({ bottom }) => bottom <= hint().top + 1),
      'the picture above the hint',
    );
  });
});
