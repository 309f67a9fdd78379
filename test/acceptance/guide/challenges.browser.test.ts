/** Plays the guide's challenges at phone size, with real touch and keyboard input. */
import { sendKeys, setViewport } from '@web/test-runner-commands';
import type { DsChallenge } from '../../../src/elements/challenge/ds-challenge.ts';
import { assert } from '../../assert.ts';
import { pairs } from '../../sample.ts';
import { emulateMedia, tapOrClick } from '../../driver.ts';
import { frames, until } from '../../until.ts';
import { leave } from '../visit.ts';
import type { Visit } from '../visit.ts';
import { visitExcerpt } from './excerpt.ts';

const source = new DOMParser().parseFromString(await (await fetch('/demo/index.html')).text(), 'text/html');
const tagOf = (chapter: string) =>
  source.getElementById(source.querySelector(`#${chapter} ds-challenge`)!.getAttribute('for')!)!.localName;

const phone = { width: 390, height: 844 };

const chapters = [
  'cap',
  'consensus',
  'replication',
  'partitions',
  'observability',
  'mesh',
  'hashing',
  'balancing',
  'queues',
  'commit',
  'yours',
];

const wordsOf = (element: Element): string => element.textContent.replace(/\s+/g, ' ').trim();

/** The radio buttons of the sliders that change the run. */
const radiosOf = (challenge: DsChallenge): HTMLInputElement[] =>
  [...challenge.querySelectorAll('ds-slider:not([name=focus])')].flatMap((slider) => [
    ...slider.shadowRoot!.querySelectorAll('input'),
  ]);

/** The buttons that the status lists as moves. A label may contain a comma. */
function movesOf(challenge: DsChallenge): HTMLElement[] {
  const buttons = [...challenge.querySelectorAll('button')].sort((a, b) => wordsOf(b).length - wordsOf(a).length);
  const moves: HTMLElement[] = [];
  let [, rest = ''] =
    /Buttons pressed: (.*)\./.exec(wordsOf(challenge.shadowRoot!.querySelector('[part=status]')!)) ?? [];
  while (rest !== '') {
    const button = buttons.find((each) => rest.startsWith(wordsOf(each)))!;
    moves.push(button);
    rest = rest.slice(wordsOf(button).length + ', '.length);
  }
  return moves;
}

/** Taps again if the tap missed, because the page was still moving when the control was measured. */
async function tap(control: HTMLElement): Promise<void> {
  let isClicked = false;
  control.addEventListener('click', () => (isClicked = true), { once: true });
  for (let taps = 0; taps < 3 && !isClicked; taps++) {
    const { left, top, width, height } = control.getBoundingClientRect();
    await tapOrClick({ x: left + width / 2, y: top + height / 2 });
    for (let waited = 0; waited < 30 && !isClicked; waited++) await frames(1);
  }
  assert.ok(isClicked, 'the tap reaches the control');
}

/** Tabs to the control from the start of its challenge. Selects radio buttons with the arrow keys. */
async function type(control: HTMLElement, challenge: DsChallenge): Promise<void> {
  const root = control.getRootNode() as Document | ShadowRoot;
  const isRadio = control.localName === 'input';
  const isReached = (): boolean => (isRadio ? root.activeElement !== null : root.activeElement === control);
  const heading = challenge.parentElement!.querySelector('h3')!;
  heading.tabIndex = -1;
  heading.focus({ preventScroll: true });
  for (let tabs = 0; tabs < 12 && !isReached(); tabs++) await sendKeys({ press: 'Tab' });
  assert.ok(isReached(), 'Tab reaches the control');
  if (!isRadio) return sendKeys({ press: 'Enter' });
  // In WebKit, the arrow keys do not wrap around.
  const isAhead = root.activeElement!.compareDocumentPosition(control) & Node.DOCUMENT_POSITION_FOLLOWING;
  for (let steps = 0; steps < 6 && root.activeElement !== control; steps++)
    await sendKeys({ press: isAhead ? 'ArrowRight' : 'ArrowLeft' });
}

async function open(chapter: string): Promise<Visit> {
  const guide = await visitExcerpt([chapter], phone);
  for (const diagram of guide.all('.stage > [id]')) diagram.setAttribute('view', '2d');
  return guide;
}

describe("the guide's challenges", () => {
  before(async () => {
    await setViewport(phone);
    await emulateMedia({ reducedMotion: 'reduce' });
  });

  afterEach(leave);

  after(async () => {
    await emulateMedia({ reducedMotion: 'no-preference' });
    await setViewport({ width: 800, height: 600 });
  });

  const inputs = pairs(chapters, [tap, type], 'inputs');
  for (const chapter of chapters)
    it(`${chapter} (${tagOf(chapter)}): can be won by pointer or keyboard, and a loss shows its reason on the same screen`, async () => {
      const guide = await open(chapter);
      const challenge = guide.one<DsChallenge>(`#${chapter} ds-challenge`);
      const step = challenge.parentElement!;
      const stage = guide.one(`#${chapter} .stage`);
      const verdict = (): string => challenge.shadowRoot!.querySelector('[part=status] b')!.textContent;
      const isIdle = (): boolean => {
        guide.view.scrollBy(0, step.getBoundingClientRect().top - (52 + stage.offsetHeight + 8));
        return (
          step.hasAttribute('aria-current') &&
          !!challenge.shadowRoot?.querySelector('.unmet') &&
          [...challenge.querySelectorAll('ds-slider')].every((slider) => slider.shadowRoot?.querySelector(':checked'))
        );
      };
      const restart = async (): Promise<void> => {
        challenge.reset?.();
        await frames(2);
        await until(isIdle, 'the challenge', 3000);
        await frames(2);
      };
      const judged = async (): Promise<void> => {
        await frames(2);
        await until(() => !/^(?:Use the controls|Running)/.test(verdict()), 'a verdict', 3000);
        await frames(2);
      };
      const fits = (): boolean => challenge.getBoundingClientRect().bottom <= phone.height + 1;

      await restart();
      assert.ok(fits(), 'it fits under its diagram');
      const changes = radiosOf(challenge).filter(({ checked }) => !checked);
      challenge.showSolution();
      await judged();
      const winning = [...changes.filter(({ checked }) => checked), ...movesOf(challenge)];

      for (const [, press] of inputs.filter(([each]) => each === chapter)) {
        await restart();
        for (const control of winning) await press(control, challenge);
        await judged();
        assert.ok(challenge.solved, `solved by ${press.name}`);
      }

      for (const control of [...changes, ...challenge.querySelectorAll('button')]) {
        await restart();
        control.click();
        await judged();
        if (challenge.solved) continue;
        const reasons = [...challenge.querySelectorAll('[slot=why]')].filter((why) => why.checkVisibility());
        assert.equal(reasons.length, 1, `one reason after ${wordsOf(control.closest('label') ?? control)}`);
        assert.ok(reasons[0]!.getBoundingClientRect().top >= stage.getBoundingClientRect().bottom, 'it is uncovered');
        assert.ok(fits(), `Try again is on the screen below: ${wordsOf(reasons[0]!)}`);
        assert.ok(step.hasAttribute('aria-current'), 'the step is still current');
      }
    });

  it('shows the price of winning the first one beside its goals', async () => {
    const guide = await open('cap');
    const challenge = guide.one<DsChallenge>('#cap ds-challenge');
    const price = challenge.querySelector('ds-value')!;
    const shows = (count: string) => (): boolean => {
      challenge.parentElement!.scrollIntoView({ behavior: 'instant' });
      return price.shadowRoot?.textContent.trim().endsWith(count) === true;
    };
    await until(shows('0'), 'no refusal for Tokyo', 3000);
    await until(() => !!challenge.shadowRoot?.querySelector('.unmet'), 'the challenge', 3000);
    challenge.showSolution();
    await until(shows('1'), 'a refusal for Tokyo', 3000);
  });

  it('has one in a fold, which can be won once the fold is open', async () => {
    const guide = await open('consensus');
    const challenge = guide.one<DsChallenge>('ds-challenge[for=raft-challenge]');
    guide.one('#raft-challenge').setAttribute('view', '2d');
    challenge.closest('details')!.open = true;
    const isReady = (): boolean => {
      challenge.scrollIntoView({ block: 'end', behavior: 'instant' });
      return !!challenge.shadowRoot?.querySelector('.unmet');
    };
    await until(isReady, 'the challenge', 3000);
    const [add, strike, order] = challenge.querySelectorAll('button');
    for (const button of [strike!, add!, order!]) await tap(button);
    await until(() => challenge.solved, 'the verdict', 3000);
  });
});
