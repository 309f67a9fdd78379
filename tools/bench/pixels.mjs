/**
 * Measures the cost of a frame without a GPU and with a still camera: two diagrams playing side by side, against a bare
 * page with 60 cubes per canvas on one shared three.js renderer. It uses CPU time and alternates between the pages
 * every few seconds, so that other load on the machine favours neither.
 */
import { launchBrowser } from '../browser/browser.mjs';
import { servePages } from '../serve/serve-for-tools.mjs';
import { keepAwake } from './keep-awake.mjs';

/** The position in the story for each round, as a fraction, so that every run measures the same pictures. */
const moments = [0.12, 0.3, 0.5, 0.7, 0.85];
const turnMs = 3000;

/**
 * Runs before the page's scripts. Counts frames that draw, can pause them, and advances the clocks by a fixed step per
 * frame, so that diagrams show the same on every machine and never lower quality or fall back to 2D.
 */
function prepare() {
  const seen = (window.seen = { frames: 0, draws: 0, held: false });
  const { drawElements, drawElementsInstanced } = window.WebGL2RenderingContext.prototype;
  let drew = false;
  for (const [name, draw] of Object.entries({ drawElements, drawElementsInstanced }))
    window.WebGL2RenderingContext.prototype[name] = function (...values) {
      seen.draws += 1;
      drew = true;
      return draw.apply(this, values);
    };
  let time = 0;
  Object.defineProperty(document.timeline, 'currentTime', { get: () => time });
  performance.now = () => time;
  const request = window.requestAnimationFrame.bind(window);
  const waiting = [];
  window.requestAnimationFrame = (callback) => (seen.held ? waiting.push(callback) : request(() => callback(time)));
  window.hold = (held) => {
    seen.held = held;
    if (!held) for (const callback of waiting.splice(0)) request(() => callback(time));
  };
  const count = () => {
    time += 16;
    if (drew) seen.frames += 1;
    drew = false;
    request(count);
  };
  request(count);
}

const row = (inner) => `<div style="display:grid;grid-template-columns:1fr 1fr;gap:16px">${inner}</div>`;

const diagrams = (tags, camera = 'camera="still"') =>
  `<script type="module" src="/cdn/ds-elements.js"></script>${row(tags.map((tag) => `<${tag} view="3d" ${camera}>A diagram.</${tag}>`).join(''))}`;

/** The full-window stage. Its text is not a step, because a step would pause the run. */
const stage = (tag) =>
  `<script type="module" src="/cdn/ds-elements.js"></script><ds-steps stage style="--ds-top:44px"><${tag} view="3d">A diagram.</${tag}><p>Text.</p></ds-steps>`;
const largeWindow = { width: 1920, height: 1080 };

/** The canvases are the same size as the diagrams' pictures. */
export const bare = (
  count,
  [width, height],
) => `${row(`<canvas width="${width}" height="${height}"></canvas>`.repeat(count))}
<script type="importmap">{"imports":{"three":"/node_modules/three/build/three.module.js"}}</script>
<script type="module">
  import * as THREE from 'three';
  const renderer = new THREE.WebGLRenderer({ canvas: new OffscreenCanvas(${width}, ${height}), antialias: true, alpha: true });
  renderer.setSize(${width}, ${height}, false);
  const camera = new THREE.PerspectiveCamera(16, ${width / height}, 1, 100);
  camera.position.set(0, 20, 16);
  camera.lookAt(0, 0, 0);
  const place = new THREE.Matrix4();
  const scenes = [...document.querySelectorAll('canvas')].map((canvas) => {
    const scene = new THREE.Scene();
    const cubes = new THREE.InstancedMesh(new THREE.BoxGeometry(0.6, 0.6, 0.6), new THREE.MeshStandardMaterial({ color: '#38cdeb' }), 60);
    scene.add(new THREE.HemisphereLight(), new THREE.DirectionalLight(), cubes);
    return { scene, cubes, context: canvas.getContext('bitmaprenderer') };
  });
  const frame = (now) => {
    for (const { scene, cubes, context } of scenes) {
      for (let at = 0; at < 60; at += 1) cubes.setMatrixAt(at, place.setPosition((at % 10) - 4.5, 0.2 * Math.sin(now / 300 + at), Math.floor(at / 10) - 2.5));
      cubes.instanceMatrix.needsUpdate = true;
      renderer.render(scene, camera);
      context.transferFromImageBitmap(renderer.domElement.transferToImageBitmap());
    }
    requestAnimationFrame(frame);
  };
  requestAnimationFrame(frame);
</script>`;

async function open(browser, address, body, viewport = { width: 1280, height: 640 }) {
  const page = await browser.newPage();
  await page.setViewport(viewport);
  await page.evaluateOnNewDocument(keepAwake);
  await page.evaluateOnNewDocument(prepare);
  const session = await page.createCDPSession();
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  await page.setRequestInterception(true);
  page.on('request', (request) =>
    request.url() === `${address}/bench-pixels`
      ? request.respond({
          contentType: 'text/html',
          body: `<!doctype html><title>Bench</title><link rel="icon" href="data:,"><body style="margin:16px">${body}`,
        })
      : request.continue(),
  );
  await page.goto(`${address}/bench-pixels`);
  await page.waitForFunction(() => window.seen.frames > 20, { timeout: 180_000 });
  // A press stops the camera's first swing, which is home again 44 frames later.
  await page.keyboard.press('Shift');
  await page.waitForFunction(() => window.seen.frames > 70, { timeout: 180_000 });
  await page.evaluate(() => window.hold(true));
  return { page, session };
}

const rest = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** CPU time of the GPU process in ms, read once it is idle, since scripts may be seconds ahead of it. */
async function graphicsTime(system) {
  let last = -Infinity;
  for (let quiet = 0; ;) {
    const { processInfo } = await system.send('SystemInfo.getProcessInfo');
    const now = processInfo.find(({ type }) => type === 'GPU').cpuTime * 1000;
    quiet = now - last <= 10 ? quiet + 1 : 0;
    if (quiet === 2) return now;
    last = now;
    await rest(200);
  }
}

/** Seeks the page's diagrams to a fraction of their stories. */
const goTo = (moment) =>
  Promise.all(
    [...document.querySelectorAll('[view="3d"]')].map((figure) => {
      figure.play();
      return figure.seek((Number.isFinite(figure.duration) ? figure.duration : 20 * figure.pace) * moment);
    }),
  ).then(() => undefined);

/** Measures one round. Per frame: ms in the GPU process, ms on the main thread, and draw calls. */
async function watch(system, { page, session }, moment) {
  await page.bringToFront();
  await page.evaluate(() => window.hold(false));
  await page.evaluate(goTo, moment);
  await page.evaluate(() => window.hold(true));
  const now = async () => {
    const graphics = await graphicsTime(system);
    const { metrics } = await session.send('Performance.getMetrics');
    const main = metrics.find(({ name }) => name === 'TaskDuration').value * 1000;
    return { graphics, main, ...(await page.evaluate(() => window.seen)) };
  };
  const before = await now();
  await page.evaluate(() => window.hold(false));
  await rest(turnMs);
  await page.evaluate(() => window.hold(true));
  const after = await now();
  const frames = after.frames - before.frames;
  return Object.fromEntries(['graphics', 'main', 'draws'].map((what) => [what, (after[what] - before[what]) / frames]));
}

const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

/** @param built - Uses the built files. The sources cost the GPU process the same. */
export async function pixelResults({ built = true, tags = ['ds-raft-cluster', 'ds-hash-ring'] } = {}) {
  const server = await servePages({ built });
  const browser = await launchBrowser({ protocolTimeout: 120_000 });
  try {
    const system = await browser.target().createCDPSession();
    const tabs = {
      ours: await open(browser, server.address, diagrams(tags)),
      following: await open(browser, server.address, diagrams(tags, '')),
      stage: await open(browser, server.address, stage(tags[0]), largeWindow),
    };
    const large = await tabs.stage.page.$eval('>>> .stage', (each) => [each.clientWidth, each.clientHeight]);
    tabs.plain = await open(browser, server.address, bare(2, [616, 385]));
    tabs.plainStage = await open(browser, server.address, bare(1, large), largeWindow);
    const seen = Object.fromEntries(Object.keys(tabs).map((name) => [name, []]));
    for (const moment of moments)
      for (const [name, tab] of Object.entries(tabs)) seen[name].push(await watch(system, tab, moment));
    const of = (name, what) => median(seen[name].map((turn) => turn[what]));
    const compared = (ours, plain) => [
      { name: 'graphics process', value: of(ours, 'graphics'), unit: 'ms', goal: 1.5 * of(plain, 'graphics') },
      { name: 'yardstick: graphics process', value: of(plain, 'graphics'), unit: 'ms' },
      {
        name: 'graphics process, against the yardstick',
        value: of(ours, 'graphics') / of(plain, 'graphics'),
        unit: '×',
        goal: 1.5,
      },
      { name: 'main thread', value: of(ours, 'main'), unit: 'ms', goal: 3 },
      { name: 'yardstick: main thread', value: of(plain, 'main'), unit: 'ms' },
      { name: 'draws', value: of(ours, 'draws'), unit: '' },
    ];
    return [
      [
        `a frame of ${tags.join(' and ')} without a GPU, 1280 px`,
        [
          ...compared('ours', 'plain'),
          { name: 'camera following the story: graphics process', value: of('following', 'graphics'), unit: 'ms' },
          { name: 'camera following the story: main thread', value: of('following', 'main'), unit: 'ms' },
        ],
      ],
      [`a frame of ${tags[0]} on the full-window stage, ${large.join(' × ')} px`, compared('stage', 'plainStage')],
    ];
  } finally {
    await browser.close();
    await server.stop();
  }
}
