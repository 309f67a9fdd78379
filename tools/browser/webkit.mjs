/** Starts WebKitGTK through Debian's `webkit2gtk-driver`, on a display of its own. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { freePort, loopback } from '../serve/listen.mjs';
import { startDisplay, startProgram } from './desktop.mjs';

const startTimeoutMs = 60_000;

/** WebKitGTK takes the reader's preferences from the desktop's settings. Returns a function that changes them. */
function startSettings(env) {
  const folder = mkdtempSync(join(tmpdir(), 'ds-webkit-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const file = join(folder, 'xsettingsd.conf');
  function write({ isDark, isReduced }) {
    const theme = isDark ? 'Adwaita-dark' : 'Adwaita';
    writeFileSync(file, `Net/ThemeName "${theme}"\nGtk/EnableAnimations ${isReduced ? 0 : 1}\n`);
  }
  write({});
  const daemon = startProgram('xsettingsd', 'xsettingsd', ['--config', file], { env });
  return (preferences) => {
    write(preferences);
    daemon.kill('SIGHUP');
  };
}

/**
 * Opens a window. `send(method, path, body)` sends it a WebDriver command, such as `POST /url`.
 * `prefer({ isDark, isReduced })` changes the reader's preferences, a moment after it returns.
 * `reopen()` replaces the window and its web process, even after a crash.
 */
export async function startWebKit() {
  const env = await startDisplay();
  // Without a window manager, a page has the focus only while the pointer is over it.
  startProgram('openbox', 'openbox', ['--sm-disable'], { env });
  const prefer = startSettings(env);
  const port = await freePort();
  startProgram('WebKitWebDriver', 'webkit2gtk-driver', [`--host=${loopback}`, `--port=${port}`], { env });

  async function request(method, path, body) {
    // The driver closes idle connections, which would fail the next command.
    const headers = { connection: 'close' };
    const response = await fetch(`http://${loopback}:${port}${path}`, { method, headers, body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`WebKitWebDriver: ${value.message || value.error}`);
    return value;
  }

  const deadline = Date.now() + startTimeoutMs;
  while (!(await request('GET', '/status').catch(() => false))) {
    if (Date.now() > deadline) throw new Error('WebKitWebDriver did not start.');
    await delay(100);
  }
  // The driver's default browser is MiniBrowser with --automation.
  let sessionId;
  async function open() {
    ({ sessionId } = await request('POST', '/session', { capabilities: {} }));
  }
  await open();
  const send = (method, path, body) => request(method, `/session/${sessionId}${path}`, body);
  async function reopen() {
    // After a crash, the session has already ended.
    await send('DELETE', '').catch(() => undefined);
    await open();
  }
  return { send, prefer, reopen };
}
