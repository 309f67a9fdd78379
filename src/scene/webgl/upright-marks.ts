/** Draws columns. */
import { mix } from '../palette.ts';
import type { GaugeMark } from '../picture.ts';
import { CONTOUR } from '../light.ts';
import { ROLES } from '../roles.ts';
import { GAUGE, gaugeHeight, roundedRectangle } from '../shapes.ts';
import type { Sheet } from './sheet.ts';
import { tone } from './render-context.ts';
import type { DrawTargets, RenderContext } from './render-context.ts';

export const gaugeDepth = (width: number): number => Math.min(GAUGE.depth, Math.max(0.2, width * 0.9));

export function drawGauge(targets: DrawTargets, context: RenderContext, gauge: GaugeMark): void {
  const { overlay } = targets;
  const dark = context.scheme === 'dark';
  const { body, line } = ROLES[gauge.down ? 'idle' : gauge.role];
  const look = { colour: tone(context, body), line: tone(context, line) };
  const width = gauge.width ?? GAUGE.width;
  const depth = gaugeDepth(width);
  const neutral = dark ? mix(tone(context, 'plate'), '#ffffff', 0.2) : mix(tone(context, 'lane'), '#ffffff', 0.1);
  const grow = Math.min(GAUGE.foot.grow, width * 0.25);
  const at = { x: gauge.x, y: 0, z: gauge.z };
  targets.instances('column').add({
    at,
    width: (width + grow) / GAUGE.width,
    depth: (depth + grow) / GAUGE.depth,
    tall: 0.3,
    height: GAUGE.foot.height,
    colour: neutral,
    line: gauge.selected ? tone(context, 'accent') : neutral,
    contour: gauge.selected ? 2.5 : 0,
  });
  const height = gaugeHeight(gauge.share);
  targets.instances('column').add({
    at: { ...at, y: GAUGE.foot.height },
    width: width / GAUGE.width,
    depth: depth / GAUGE.depth,
    tall: Math.min(1, height / 0.1),
    height,
    colour: look.colour,
    line: look.line,
    contour: CONTOUR[context.scheme],
  });
  if (gauge.pattern !== 'plain') drawGaugePattern(overlay, context, gauge, width, depth, height);
  if (gauge.inlay === '') return;
  const y = GAUGE.foot.height + height + 0.008;
  const corner = Math.min(GAUGE.corner, width * 0.3) * 0.7;
  const rim = mix(look.colour, '#000000', dark ? 0.45 : 0.12);
  const edge = 1.2 / context.camera.scale;
  overlay.polygon(roundedRectangle(width * 0.72 + edge, depth * 0.68 + edge, corner), y, { colour: rim }, gauge);
  overlay.polygon(
    roundedRectangle(width * 0.72 - edge, depth * 0.68 - edge, corner),
    y + 0.001,
    { colour: tone(context, 'inlay') },
    gauge,
  );
}

function drawGaugePattern(
  overlay: Sheet,
  context: RenderContext,
  gauge: GaugeMark,
  width: number,
  depth: number,
  height: number,
): void {
  const z = gauge.z + depth / 2 + 0.01;
  const ink = { colour: tone(context, 'ink'), opacity: 0.5 };
  for (let y = 0.16; y < height - 0.1; y += 0.16) {
    const spots =
      gauge.pattern === 'stripes'
        ? [[-0.38, 0.38] as const]
        : [[-0.28, -0.2] as const, [-0.04, 0.04] as const, [0.2, 0.28] as const];
    for (const [a, b] of spots)
      overlay.quad(
        [
          { x: gauge.x + a * width, y, z },
          { x: gauge.x + b * width, y, z },
          { x: gauge.x + b * width, y: y + 0.035, z },
          { x: gauge.x + a * width, y: y + 0.035, z },
        ],
        ink,
      );
  }
}
