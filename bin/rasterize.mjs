/** Renders SVG with resvg. It is a native module, so it is optional and loaded on demand. */
import { outliner } from './outlines.mjs';

/** resvg does not support `system-ui`, and maps `sans-serif` to a font that may not be installed. */
const fonts = "'Segoe UI', 'Helvetica Neue', Arial, 'Liberation Sans', 'Noto Sans', 'DejaVu Sans'";
const probe =
  '<svg xmlns="http://www.w3.org/2000/svg" width="16" height="16"><text y="12" font-family="system-ui, sans-serif">A</text></svg>';

/** resvg also ignores a font weight that is not a multiple of 100. */
const forResvg = (svg) =>
  svg
    .replace(/(font-family="[^"]*)system-ui/g, `$1${fonts}`)
    .replace(/ font-weight="(\d+)"/g, (_all, weight) => ` font-weight="${Math.round(weight / 100) * 100}"`);

const withFonts = { logLevel: 'off' };
const withoutFonts = { ...withFonts, font: { loadSystemFonts: false } };

async function loadResvg() {
  const resvg = await import('@resvg/resvg-js').catch(() => {
    throw new Error('PNG and GIF need an optional dependency. Run: npm install @resvg/resvg-js');
  });
  if (!new resvg.Resvg(forResvg(probe), withFonts).render().pixels.some(Boolean))
    console.warn('Warning: no font was found, so the image has no text. Install Inter or Liberation Sans.');
  return resvg;
}

let loading;

export async function rasterize(svg) {
  const { Resvg } = await (loading ??= loadResvg());
  return new Resvg(forResvg(svg), withFonts).render();
}

const batchSize = 16;
/** Limits the frames that are rendered ahead, to 128 MB. */
const mostPixels = 32e6;

async function* batchesOf(items) {
  const batch = [];
  for await (const item of items) if (batch.push(item) === batchSize) yield batch.splice(0);
  if (batch.length > 0) yield batch;
}

/** Node's thread pool renders the frames, while this thread draws the next ones and encodes the finished ones. */
export async function* rasterizeFrames(svgs, { width, height }) {
  const { Resvg, renderAsync } = await (loading ??= loadResvg());
  const withOutlines = outliner((svg) => new Resvg(forResvg(svg), withFonts).toString());
  const ahead = Math.min(batchSize, Math.ceil(mostPixels / (width * height)));
  const pending = [];
  for await (const batch of batchesOf(svgs))
    for (const svg of withOutlines(batch)) {
      const image = renderAsync(svg, withoutFonts).catch((error) => {
        throw new Error(`a frame cannot be rendered: ${error.message}`);
      });
      // A failure is reported when its frame is due.
      image.catch(() => undefined);
      if (pending.push(image) > ahead) yield (await pending.shift()).pixels;
    }
  while (pending.length > 0) yield (await pending.shift()).pixels;
}
