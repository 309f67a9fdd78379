/**
 * Counts the round trips that a page needs, whatever the machine's speed. Scripts are held until the page has nothing left to do, and
 * then released together. The page itself is the first round trip.
 */

/** Runs before the page's scripts. */
function prepare() {
  window.addEventListener('ds-ready', ({ target }) => (window.openedAt ??= target.currentTime), true);
  // Otherwise distant diagrams load after four seconds, for printing.
  Object.defineProperty(navigator, 'connection', { value: { saveData: true } });
}

/** Runs in the page. Whether its first diagram plays with its controls, or its Mermaid chart is drawn. */
function hasStarted() {
  const diagram = document.querySelector('main > :nth-child(2)');
  if (diagram?.matches('.mermaid')) return diagram.querySelector('.node') !== null;
  return diagram?.shadowRoot?.querySelector('.controls')?.children.length > 1 && diagram.currentTime > window.openedAt;
}

/** Runs in the page. Resolves once the main thread has had nothing to do in that many frames. */
async function rest(frames) {
  // Timers fire in order, so this one comes after the preloader's.
  await new Promise((resolve) => setTimeout(resolve, 100));
  for (let left = frames; left > 0; left -= 1) {
    await new Promise((resolve) => requestAnimationFrame(resolve));
    await new Promise((resolve) => window.requestIdleCallback(resolve, { timeout: 1000 }));
  }
}

/** Ends the wait for a page that never starts. */
const mostRests = 300;

/**
 * The page has a `<main>` with a heading and then the diagram.
 *
 * The browser also compiles off the main thread, so on a busy machine a release may come too soon. That can only raise
 * the count. A larger `patience`, in idle frames, makes it less likely.
 *
 * @returns `count` is Infinity if the page did not start. `trips` has the scripts' URLs from the second round trip on,
 * `unused` those that never ran, and `errors` the console's warnings and errors.
 */
export async function countRoundTrips(browser, url, { patience = 5, isDone = hasStarted } = {}) {
  // A window of its own has an empty cache, and gets frames.
  const context = await browser.createBrowserContext();
  try {
    const page = await context.newPage();
    const [held, trips, errors, underWay] = [[], [], [], new Set()];
    page.on('request', (request) => (request.resourceType() === 'script' ? held.push(request) : request.continue()));
    for (const end of ['requestfinished', 'requestfailed']) page.on(end, (request) => underWay.delete(request));
    page.on('console', (message) => ['warn', 'error'].includes(message.type()) && errors.push(message.text()));
    page.on('pageerror', ({ message }) => errors.push(message));
    await page.setViewport({ width: 390, height: 844 });
    await page.setRequestInterception(true);
    await page.evaluateOnNewDocument(prepare);
    const session = await page.createCDPSession();
    await session.send('Profiler.enable');
    await session.send('Profiler.startPreciseCoverage');
    // `goto()` would wait for the scripts.
    await session.send('Page.navigate', { url });
    await page.waitForSelector('main');

    let count = Infinity;
    for (let rests = 0; rests < mostRests && (count === Infinity || held.length > 0); rests += 1) {
      const trip = held.splice(0);
      if (trip.length > 0) trips.push(trip.map((request) => request.url()));
      for (const request of trip) underWay.add(request);
      await Promise.all(trip.map((request) => request.continue()));
      let isBusy = true;
      while (isBusy) {
        const [before, wasLoading] = [held.length, underWay.size > 0];
        await page.evaluate(rest, wasLoading ? 1 : patience);
        isBusy = wasLoading || held.length > before;
      }
      if (count === Infinity && (await page.evaluate(isDone))) count = trips.length + 1;
    }

    const { result } = await session.send('Profiler.takePreciseCoverage');
    const ran = result.filter(({ functions }) => functions.some(({ ranges }) => ranges[0].count > 0));
    return { count, trips, errors, unused: trips.flat().filter((file) => !ran.some((script) => script.url === file)) };
  } finally {
    await context.close();
  }
}
