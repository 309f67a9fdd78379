/** The tabs that switch between the text and the panels. The menu's tools share one, so that the row fits a phone. */
import { html, render } from 'lit';
import { byId } from '../../preview/dom.ts';
import type { Panel, Session } from '../session.ts';

const idOf = (name: string): string => name.toLowerCase();

/** Returns a function that shows a tab by name. A panel is set up when it is first shown. */
export function connectTabs(session: Session, panels: Readonly<Record<string, Panel>>): (name: string) => void {
  const menu = [...byId('tools').querySelectorAll('button')];
  const tools = menu.map(({ value }) => value);
  const renderers = new Map<string, (() => void) | undefined>();
  let shown = 'Text';
  let tool = tools[0];
  let problems = 0;
  const names = () => ['Text', ...Object.keys(panels)].filter((name) => name === tool || !tools.includes(name));

  function move(event: KeyboardEvent): void {
    const at = names().indexOf(shown);
    const index = { ArrowLeft: at - 1, ArrowRight: (at + 1) % names().length, Home: 0, End: -1 }[event.key];
    if (index === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    choose(names().at(index)!);
  }

  function choose(name: string): void {
    show(name);
    byId(`tab-${idOf(name)}`).focus();
  }

  const tab = (name: string) =>
    html`<button
      type="button"
      role="tab"
      id="tab-${idOf(name)}"
      aria-controls="panel-${idOf(name)}"
      aria-selected=${name === shown}
      tabindex=${name === shown ? 0 : -1}
      @click=${() => show(name)}
      @keydown=${move}
    >
      ${name} ${name === 'Problems' && problems > 0 ? html`<span class="count">${problems}</span>` : ''}
    </button>`;

  const host = (name: string) =>
    html`<div
      class="panel"
      role="tabpanel"
      id="panel-${idOf(name)}"
      aria-labelledby="tab-${idOf(name)}"
      tabindex="0"
      ?hidden=${name !== shown}
    ></div>`;

  function show(name: string): void {
    shown = name;
    if (tools.includes(name)) tool = name;
    render(names().map(tab), byId('tabs'));
    render(Object.keys(panels).map(host), byId('panels'));
    byId('panels').hidden = name === 'Text';
    if (!renderers.has(name)) renderers.set(name, panels[name]?.(byId(`panel-${idOf(name)}`), session));
    renderers.get(name)?.();
  }

  for (const item of menu) item.addEventListener('click', () => choose(item.value));
  session.subscribe((change) => {
    const { state, problems: all = [] } = session.report ?? {};
    // The count stays until the check has a result, so that it does not flicker.
    if (state !== 'checking' || all.length > 0) problems = all.filter(({ mayFollow }) => !mayFollow).length;
    render(names().map(tab), byId('tabs'));
    if (change !== 'cursor') renderers.get(shown)?.();
    if (change === 'open') byId(`panel-${idOf(shown)}`).scrollTop = 0;
  });
  show(shown);
  return show;
}
