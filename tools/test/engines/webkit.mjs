/** Runs the browser tests in WebKitGTK, over WebDriver. */
import { startWebKit } from '../../browser/webkit.mjs';

/** WebDriver's codes for the keys that have no character. */
const keyCodes = {
  Backspace: '\uE003',
  Tab: '\uE004',
  Enter: '\uE006',
  Shift: '\uE008',
  Control: '\uE009',
  Alt: '\uE00A',
  Escape: '\uE00C',
  Space: '\uE00D',
  PageUp: '\uE00E',
  PageDown: '\uE00F',
  End: '\uE010',
  Home: '\uE011',
  ArrowLeft: '\uE012',
  ArrowUp: '\uE013',
  ArrowRight: '\uE014',
  ArrowDown: '\uE015',
  Delete: '\uE017',
  F1: '\uE031',
};

const keyDown = (key) => ({ type: 'keyDown', value: keyCodes[key] ?? key });
const keyUp = (key) => ({ type: 'keyUp', value: keyCodes[key] ?? key });
const press = (key) => [keyDown(key), keyUp(key)];

const moveTo = (x, y) => ({ type: 'pointerMove', x, y, duration: 0 });
const click = (type, { button = 'left' } = {}) => ({ type, button: ['left', 'middle', 'right'].indexOf(button) });

/** The part of Puppeteer's `Page` that the runner's commands use. */
function pageOf({ send, prefer }) {
  const perform = (type, actions) => send('POST', '/actions', { actions: [{ type, id: type, actions }] });
  return {
    /** The window's toolbar keeps it at least 447 px wide. Tests that need less open their page in a frame. */
    async setViewport({ width, height }) {
      const script = 'return [outerWidth - innerWidth, outerHeight - innerHeight]';
      const [sides, top] = await send('POST', '/execute/sync', { script, args: [] });
      await send('POST', '/window/rect', { x: 0, y: 0, width: width + sides, height: height + top });
    },
    emulateMediaType() {},
    emulateMediaFeatures(features) {
      const has = (wanted) => features.some(({ value }) => value === wanted);
      prefer({ isDark: has('dark'), isReduced: has('reduce') });
    },
    keyboard: {
      down: (key) => perform('key', [keyDown(key)]),
      up: (key) => perform('key', [keyUp(key)]),
      press: (key) => perform('key', press(key)),
      type: (text) => perform('key', [...text].flatMap(press)),
    },
    mouse: {
      move: (x, y) => perform('pointer', [moveTo(x, y)]),
      down: (how) => perform('pointer', [click('pointerDown', how)]),
      up: (how) => perform('pointer', [click('pointerUp', how)]),
      click: (x, y, how) => perform('pointer', [moveTo(x, y), click('pointerDown', how), click('pointerUp', how)]),
      reset: () => send('DELETE', '/actions'),
    },
  };
}

export function engine() {
  let webkit;
  let activeId;
  return {
    launcher: {
      name: 'WebKit',
      // The runner's commands only work with launchers of a type that they know.
      type: 'puppeteer',
      getPage: () => pageOf(webkit),
      async initialize() {
        webkit = await startWebKit();
      },
      async startSession(id, url) {
        activeId = id;
        await pageOf(webkit).setViewport({ width: 800, height: 600 });
        await webkit.send('POST', '/url', { url });
      },
      async stopSession() {
        activeId = undefined;
        try {
          await webkit.send('POST', '/url', { url: 'about:blank' });
        } catch (error) {
          throw new Error('The page crashed, or stopped responding.', { cause: error });
        } finally {
          // One web process for all files grows to several GB, and gets slower as it does.
          await webkit.reopen();
        }
        return {};
      },
      isActive: (id) => id === activeId,
      // The runner asks when it loses a page. An error here would end the whole run without a report.
      getBrowserUrl: () => webkit.send('GET', '/url').catch(() => undefined),
      stop: async () => webkit?.send('DELETE', ''),
    },
    concurrency: 1,
    lacks: [
      'touch',
      'touch scrolling',
      'print media',
      'pixel ratio',
      'garbage collection',
      'offscreen WebGL',
      'WebM recording',
      'ImageDecoder',
      'the name of the renderer',
      'the URL of a failed import',
    ],
    commands: {},
  };
}
