import { assert } from '../../../../test/assert.ts';
import { defineChildTags } from './child-elements.ts';

describe('the when property of a child', () => {
  it('sets the attribute, before and after the upgrade', () => {
    defineChildTags();
    // A document without a window upgrades nothing.
    const note = Object.assign(document.implementation.createHTMLDocument().createElement('ds-note'), { when: 'a' });
    const diagram = document.body.appendChild(document.createElement('ds-hash-ring'));
    diagram.append(note);
    diagram.remove();
    assert.equal(note.getAttribute('when'), 'a');
    for (const when of ['b', null]) assert.equal(Object.assign(note, { when }).getAttribute('when'), when);
  });
});
