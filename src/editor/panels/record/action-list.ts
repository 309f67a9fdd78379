/** The actions in the text, each with a time to change and a button to delete it. */
import { html } from 'lit';
import { deleteAction, moveAction } from '../../forms/controls.ts';
import { Form } from '../../forms/form.ts';
import type { Part } from '../../post/types.ts';
import type { Session } from '../../session.ts';
import { settingField } from '../settings-field.ts';
import { hint } from '../tools/ui.ts';

const time = { description: 'The time of this action.', grammar: { kind: 'duration' }, fallback: '' } as const;
const none = 'Your text has no actions yet. To change those of a built-in story, write it out in Words.';

export function actionList(host: HTMLElement, session: Session, draw: () => void): () => unknown {
  const form = new Form(host, session, draw, () => undefined);

  function row(action: Part, at: number) {
    const { post, figure } = session;
    const id = `action-${at}`;
    const name = ['do', 'target'].flatMap((key) => action.attributes.get(key) ?? []).join(' ');
    const type = (value: string) => form.type(id, value, () => (typed) => moveAction(post, figure!, action, typed));
    function set(): void {
      form.apply(deleteAction(post, figure!, action));
      session.announce(`Deleted “${name}”.`);
      host.focus({ preventScroll: true });
    }
    const value = form.shownIn(id, action.attributes.get('time') ?? '');
    const field = { ...time, name, value, problem: form.problemOf(id), type, set, settle: () => form.settle() };
    return settingField(field, id, 'Delete');
  }

  return () => {
    const rows = session.figure!.children.filter(({ attributes }) => attributes.has('do')).map(row);
    return html`<fieldset class="fields actions">
      <legend>Actions, and their times</legend>
      ${rows.length > 0 ? rows : hint(none)}
    </fieldset>`;
  };
}
