/** Finds seeds whose run shows what the author wants to show. */
import { html, nothing, render } from 'lit';
import { formatNumber, formatTime } from '../../../story/text/format.ts';
import { prose } from '../../code/prose.ts';
import { applyEdits, setAttribute } from '../../post/edits.ts';
import type { Panel } from '../../session.ts';
import { whyNoSeeds } from '../tools/obstacles.ts';
import { startJob } from '../tools/start-job.ts';
import { hint, showAsWritten, useManifest } from '../tools/ui.ts';
import { subjectLabel } from './labels.ts';
import type { Match } from './search.ts';
import { expected, isAmount, maxSeed, readWish } from './wish.ts';
import type { Fields, FieldProblem, OpenWish, Subject } from './wish.ts';

interface Search {
  readonly figure: number;
  /** The texts for which the matches hold: the one that was searched, and that with each chosen seed. */
  readonly texts: Set<string>;
  readonly wish: OpenWish;
  readonly matches: Match[];
  tried: number;
  byMs: number;
  /** Set while it runs. */
  cancel?: (() => void) | undefined;
}

const keyOf = ({ of, name }: Subject): string => `${of} ${name}`;
const relations = { least: 'reaches at least', most: 'stays at or below', is: 'ends at exactly' };

function resultOf({ tried, byMs, matches: { length }, wish }: Search): string {
  if (tried === 0) return '';
  const found = `Found ${length || 'none'} in seeds 1 to ${formatNumber(tried, 'en')}, each run until ${formatTime(byMs, 'en')}.`;
  return wish.of === 'readout' && wish.is === 'least'
    ? `${found} The readout is sampled, so a brief peak can be missed.`
    : found;
}

export const seedsPanel: Panel = (host, session) => {
  const loaded = useManifest(draw);
  const fields: Fields & { readonly what: string } = { what: '', is: 'least', value: '1', by: '' };
  let search: Search | undefined;
  let problem: FieldProblem | undefined;
  let status = '';

  function subjects(): (Subject & { readonly about: string })[] {
    const info = loaded.manifest?.elements.get(session.figure!.tag);
    const readouts = (session.report?.figures[session.selected]?.readouts ?? []).map(({ name, entry, unit }) => {
      const about = info?.readouts.find((each) => each.name === entry)?.description ?? '';
      return { of: 'readout', name, unit, about } as const;
    });
    const events = (info?.milestones ?? []).map(
      (name) => ({ of: 'event', name, unit: 'count', about: 'How often this event happens.' }) as const,
    );
    return [...events, ...readouts].filter(({ name }) => !name.includes('<'));
  }

  function stop(message: string): void {
    search?.cancel?.();
    if (search) search.cancel = undefined;
    status = message;
    draw();
  }

  function discard(message = ''): void {
    search?.cancel?.();
    search = problem = undefined;
    stop(message);
  }

  function run(current: Search): void {
    const { figure, wish, tried } = current;
    status = 'Searching…';
    current.cancel = startJob(
      'searchSeeds',
      { text: [...current.texts][0]!, figure, wish, from: tried + 1, to: maxSeed },
      ({ match, ...progress }) => {
        Object.assign(current, progress);
        if (match) current.matches.push(match);
        draw();
      },
      (error) => stop(error ?? resultOf(current)),
    );
  }

  function submit(event: SubmitEvent, subject: Subject): void {
    event.preventDefault();
    if (search?.cancel) return stop(`Stopped. ${resultOf(search)}`);
    const wish = readWish(subject, fields);
    if ('field' in wish) {
      problem = wish;
      host.querySelector<HTMLElement>(`[name=${wish.field}]`)!.focus();
      return stop(wish.message);
    }
    if (!search || search.tried >= maxSeed)
      search = { figure: session.selected, texts: new Set([session.post.text]), wish, matches: [], tried: 0, byMs: 0 };
    run(search);
    draw();
  }

  function choose({ seed, timeMs }: Match): void {
    const { post, figure, selected, preview } = session;
    const edits = setAttribute(post, figure!, 'seed', String(seed));
    search!.texts.add(applyEdits(post.text, edits));
    session.apply(edits);
    session.announce(`The diagram now has seed ${seed}.`);
    preview
      .reveal(selected)
      .then(() => showAsWritten(session, selected, timeMs))
      .catch((error: Error) => stop(error.message));
  }

  function edit({ target }: Event): void {
    const { name, value } = target as HTMLInputElement;
    Object.assign(fields, { [name]: value });
    discard();
  }

  const input = (name: FieldProblem['field'], placeholder: string) =>
    html`<input
      name=${name}
      .value=${fields[name]}
      placeholder=${placeholder}
      aria-invalid=${problem?.field === name}
      aria-describedby="seeds-status"
    />`;

  function matchButton(match: Match) {
    const isUsed = session.figure!.attributes.get('seed') === String(match.seed);
    return html`<button
      type="button"
      class=${isUsed ? 'match primary' : 'match'}
      aria-current=${isUsed}
      @click=${() => choose(match)}
    >
      Seed ${match.seed} at ${formatTime(match.timeMs, 'en')}${match.isEarly ? ', before the story opens' : ''}
    </button>`;
  }

  function content() {
    if (!session.report || !(loaded.manifest || loaded.problem)) return hint('Loading…');
    const all = subjects();
    const subject = all.find((each) => keyOf(each) === fields.what) ?? all[0];
    if (!subject) return hint('The editor knows no event or readout of this diagram to search for.');
    const relation = isAmount(subject.unit) ? fields.is : 'is';
    const nodes = session.report.figures[session.selected]?.nodes ?? [];
    const options = (of: Subject['of']) =>
      all
        .filter((each) => each.of === of)
        .map(
          (each) =>
            html`<option value=${keyOf(each)} .selected=${each === subject}>${subjectLabel(each, nodes)}</option>`,
        );
    const canGoOn = search && search.tried > 0 && search.tried < maxSeed;
    return html`<div class="tool">
      ${hint('Each seed gives another run of the same story. Say what should happen, and choose a seed where it does.')}
      <form
        autocomplete="off"
        spellcheck="false"
        autocapitalize="off"
        @input=${edit}
        @submit=${(event: SubmitEvent) => submit(event, subject)}
      >
        <label class="field"
          >Event or readout
          <select name="what">
            <optgroup label="Events">${options('event')}</optgroup>
            <optgroup label="Readouts">${options('readout')}</optgroup>
          </select>
        </label>
        ${hint(loaded.problem ?? prose(subject.about))}
        <div class="row">
          <label class="field"
            >Condition
            <select name="is" ?disabled=${!isAmount(subject.unit)}>
              ${Object.entries(relations).map(([is, label]) => html`<option value=${is} .selected=${is === relation}>${label}</option>`)}
            </select>
          </label>
          <label class="field">Value ${input('value', expected[subject.unit])}</label>
          <label class="field">Until ${input('by', 'the end')}</label>
        </div>
        <div>
          <button class="primary" id="find-seeds">
            ${search?.cancel ? 'Cancel' : canGoOn ? 'Find more' : 'Find seeds'}
          </button>
        </div>
      </form>
      <p id="seeds-status" role="status" class=${problem ? 'failed' : ''} .textContent=${status}></p>
      ${
        search?.matches.length
          ? html`<div class="row">${search.matches.map(matchButton)}</div>
              ${hint('After you choose a seed, check that your captions still describe the run.')}`
          : nothing
      }
      ${search?.cancel ? html`<progress aria-label="Seeds tried" max=${maxSeed} .value=${search.tried}></progress>` : nothing}
    </div>`;
  }

  function draw(): void {
    const why = whyNoSeeds(session);
    render(why ? hint(why) : content(), host);
  }

  session.subscribe((change) => {
    if (search && (search.figure !== session.selected || !search.texts.has(session.post.text)))
      discard(change === 'text' ? 'The text has changed, so search again.' : '');
  });
  return draw;
};
