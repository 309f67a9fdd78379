/** Draws any step of a script without a page. */
import { layoutOf } from '../../../src/elements/script/drawing/layout.ts';
import type { TieredLayout } from '../../../src/elements/script/drawing/tiered-layout.ts';
import { concept } from '../../../src/elements/script/script.concept.ts';
import { cameraOf } from '../../../src/scene/camera.ts';
import { fixedTexts } from '../../../src/scene/layout/fixed.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { readSettings, specsOf } from '../../../src/story/settings/specs.ts';
import { startWithIds } from '../../../src/story/story.ts';
import { nodeNames } from '../../../src/story/text/node-names.ts';
import { addDefaults, translator } from '../../../src/story/text/strings.ts';

addDefaults('en', concept.strings);

export function play(source: string, { branch = 0, width = 358, height = 0, isFigure = false, hide = '' } = {}) {
  const specs = specsOf(concept);
  const { values: settings } = readSettings(
    specs,
    (name) => ({ source, hide, 'auto-pace': isFigure ? '' : undefined })[name as 'source'],
  );
  const actions = branch ? [{ timeMs: 0, action: 'choose', target: String(branch) }] : [];
  const text = translator('en');
  const story = {
    concept,
    specs,
    text,
    nameOf: nodeNames(concept, text, ''),
    recipe: { settings, seed: '1', scenario: 'default', actions },
  };
  const run = startWithIds(story);
  return (step: number, afterMs = 600) => {
    run.seek(step * 1000 + afterMs);
    const moment = momentOf(story, run);
    const room = height ? { width, height } : concept.growth!.size(moment, width)!;
    const picture = pictureOf(concept, { ...moment, room });
    const camera = cameraOf({ picture, frame: { ...room, inset: { top: 0, right: 0, bottom: 0, left: 0 } } });
    const texts = fixedTexts(picture, camera);
    const said = (prefix: string) => texts.filter(({ id }) => id.startsWith(prefix)).map((each) => each.text);
    return { layout: layoutOf(moment, room) as TieredLayout, moment, room, picture, camera, texts, said };
  };
}

export const script = (...lines: string[]): string => ['sequenceDiagram', '%% ds state', ...lines].join('\n');
