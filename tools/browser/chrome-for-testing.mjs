/** Chrome for Testing's headless shell, for macOS and Windows machines without a browser. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { verifyDownload } from './verify.mjs';

const buildId = '146.0.7680.165';
/** As recorded by github.com/angular/dev-infra, in `rules_browsers/browsers/private/versions/chromium.json`. */
const hashes = {
  mac: 'sha256-jMMkUlV7dzWAS6LFQrMdTnqqfYgPZOttXkYkCyMzCSU=',
  mac_arm: 'sha256-H1TuL91mVmETdEEw4CNCOCJUtgGrJmrimtaVGRp4wHM=',
  win64: 'sha256-AQ3te0TsdiLwXVydUSGbsGLdvNm94Kp40PF7KHXLABI=',
};

export async function chromeForTesting(cache) {
  const { Browser, computeExecutablePath, detectBrowserPlatform, install } = await import('@puppeteer/browsers');
  const integrity = hashes[detectBrowserPlatform()];
  if (!integrity) throw new Error(`There is no download for ${process.platform} on ${process.arch}.`);
  const options = { browser: Browser.CHROMEHEADLESSSHELL, buildId, cacheDir: join(cache, 'browsers') };
  const executablePath = computeExecutablePath(options);
  if (!existsSync(executablePath)) {
    await verifyDownload(await install({ ...options, unpack: false }), integrity);
    // Unpacks the archive that is now in the cache.
    await install(options);
  }
  return { executablePath };
}
