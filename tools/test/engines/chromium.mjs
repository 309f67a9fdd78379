/** Runs the browser tests in Chromium, which has every capability. */
import { availableParallelism } from 'node:os';
import { chromeLauncher } from '@web/test-runner-chrome';
import { findBrowser } from '../../browser/browser.mjs';

/** Test pages live for seconds, so V8 optimizes later and collects garbage less often than it does by default. */
const v8Flags = [
  '--expose-gc',
  '--no-flush-bytecode',
  '--invocation-count-for-maglev=2000',
  '--invocation-count-for-turbofan=30000',
  '--min-semi-space-size=32',
  '--max-semi-space-size=64',
  '--initial-old-space-size=512',
];

async function launchOptions(isWatching) {
  const { executablePath, args, env } = await findBrowser();
  // Without a GPU, software compositing is faster than an emulated GPU. WebGL still uses the emulated one.
  const quicker = ['--disable-gpu-compositing'];
  // With no tile memory, pages are laid out and painted but not rasterized, which saves about a fifth of the CPU time.
  // No test reads the screen, but the debug window in watch mode needs it.
  if (!isWatching) quicker.push('--force-gpu-mem-available-mb=0');
  // Each window keeps its renderer process, with the fonts and compiled scripts in it, from one test file to the next.
  quicker.push(
    '--process-per-site',
    '--disable-features=SpareRendererForSitePerProcess,BackForwardCache,RenderDocument',
    '--enable-features=NetworkServiceInProcess2',
  );
  // Disable Puppeteer's network events, which no test needs.
  return {
    executablePath,
    args: [...args, ...quicker, `--js-flags=${v8Flags.join(' ')}`],
    env,
    headless: true,
    networkEnabled: false,
  };
}

const startOrMove = (point, at) => ({ type: at ? 'touchMove' : 'touchStart', touchPoints: [point] });
const end = { type: 'touchEnd', touchPoints: [] };

/**
 * How long a finger rests before it lifts, in seconds. One that lifts while it moves starts momentum scrolling, which
 * `scrollTo()` does not stop, so the page would still be moving during the next tests.
 */
const restSeconds = 0.2;

async function touching(session, use) {
  const client = await session.browser.getPage(session.id).createCDPSession();
  await use((event) => client.send('Input.dispatchTouchEvent', event));
  await client.detach();
}

export async function engine({ isWatching }) {
  return {
    launcher: chromeLauncher({
      launchOptions: await launchOptions(isWatching),
      // One window per page, because animation frames and observers never fire in a hidden tab.
      createPage: async ({ browser }) => (await browser.createBrowserContext()).newPage(),
    }),
    // Tests often wait for frames and timers, so even two cores keep up with three pages. Each further page costs CPU time,
    // because its process compiles the same code again.
    concurrency: Math.max(3, Math.ceil(availableParallelism() * 0.75)),
    lacks: [],
    commands: {
      // Sent together. Waiting for a busy page to acknowledge the start would turn the tap into a long press.
      tap: (point, session) => touching(session, (send) => Promise.all([send(startOrMove(point, 0)), send(end)])),
      swipe: (points, session) =>
        touching(session, async (send) => {
          // The browser derives the finger's speed from the events' times, so earlier times save the wait.
          const moves = points.map(startOrMove);
          for (const event of moves) await send({ ...event, timestamp: Date.now() / 1000 - restSeconds });
          await send(end);
        }),
    },
  };
}
