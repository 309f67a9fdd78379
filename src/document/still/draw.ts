/** Draws one moment of a diagram as SVG. */
import { startRun } from '../../story/story.ts';
import { grownStillSize, stillRoom, stillSize } from '../../story/still/still-size.ts';
import type { Moment } from '../../story/concept.ts';
import { imageSize, stillSvg } from '../../story/still/still.ts';
import type { StillLook } from '../../story/still/still.ts';
import { withCaption, withNumberedCaptions } from '../../story/still/captions.ts';
import type { CaptionAt } from '../../story/still/captions.ts';
import { loadChosenFacts, withReadouts } from '../../story/still/readouts.ts';
import { defaults } from '../../scene/palette.ts';
import { pictureOf } from '../../story/picture/picture-of.ts';
import { hiddenAt, showsTrail } from '../../story/picture/layers.ts';
import { stillWithTrail } from '../../story/trail/still.ts';
import { advance } from '../source/advance.ts';
import { stepAt } from './steps.ts';
import { withStrip } from './bands.ts';
import { squeeze } from './minify-svg.ts';
import type { Diagram } from '../source/diagram.ts';
import { playedSpan } from '../../story/figure/span.ts';
import { saysSettings } from '../../story/picture/subtitle.ts';
import { titlesOf } from '../../story/text/titles.ts';
import { momentOf } from '../../story/moment.ts';
import type { StepView } from '../../story/moment.ts';
import { withoutIsolates } from '../../story/text/without-isolates.ts';

export interface DrawOptions {
  /** Width of the picture in px. */
  readonly width: number;
  /** Used if the diagram sets no theme. */
  readonly theme: 'light' | 'dark';
  /** Replaces the theme's colours. */
  readonly colours?: StillLook['colours'];
  /** The time to draw, in simulated ms. If null, uses the diagram's `time`, or else the scenario's key moment. */
  readonly timeMs: number | null;
  /** Replaces the picture and the layers that the markup asks for. */
  readonly view?: StepView | undefined;
}

export interface Drawn {
  /** SVG text. */
  readonly svg: string;
  readonly width: number;
  readonly height: number;
  /** The title and description, used as alt text. */
  readonly summary: string;
}

/** The moment to show, and the size, colours and heading of its picture. */
export async function frameOf(diagram: Diagram, options: DrawOptions, captionAt?: CaptionAt<unknown>) {
  const { figure, concept, settings, story } = diagram;
  const { text } = story;
  const run = startRun(story);
  advance(run, options.timeMs ?? diagram.stillMs);
  const moment = momentOf(story, run, {
    settings,
    step: options.view ?? stepAt(diagram, run.nowMs),
    tall: stillSize(options.width).tall,
  });
  const size = await grownStillSize(concept.growth, moment, options.width);
  const titles = titlesOf(concept, settings, text);
  const { strong, rest } = concept.sentence(moment);
  // A figure's caption states its lesson, whereas the element's status may be about something else.
  const sentence = (diagram.rehearsal && captionAt?.(moment)) || `${strong} ${rest}`;
  // A script's last step does not say what everyone holds.
  const held = concept.scripted ? concept.spoken!(moment) : '';
  const description = withoutIsolates(`${titles.description} ${sentence} ${held}`).trim();
  const theme = String(settings.get('theme'));
  const scheme = theme === 'light' || theme === 'dark' ? theme : options.theme;
  const look: StillLook = {
    size,
    scheme,
    colours: options.colours ?? defaults(scheme),
    title: titles.heading,
    clause: concept.subtitle(moment),
    isStacked: saysSettings(concept, settings.mode),
    hidden: hiddenAt({ settings: settings.values }),
    description,
    language: figure.language,
    rightToLeft: figure.rightToLeft,
  };
  return { moment, look };
}

export async function drawFigure(
  diagram: Diagram,
  options: DrawOptions,
  captionAt?: CaptionAt<unknown>,
): Promise<Drawn> {
  const { moment, look } = await frameOf(diagram, options, captionAt);
  const facts = (await loadChosenFacts(diagram, diagram.story))?.(moment) ?? [];
  const measured = await withStrip(facts.length > 0 ? withReadouts(look, { facts, time: '' }) : look, diagram, moment);
  // A value in a caption is only known for the moment that is drawn.
  const isListed = captionAt && diagram.figure.element.querySelectorAll('ds-value').length === 0;
  const listed = (isListed && diagram.rehearsal?.captionsUntil(moment, playedSpan(diagram)!.openMs)) || [];
  return drawMoment(
    diagram,
    moment,
    listed.length > 1 ? withNumberedCaptions(measured, listed) : withCaption(measured, captionAt?.(moment) ?? ''),
  );
}

export async function drawMoment(
  { concept, story }: Diagram,
  moment: Moment<unknown>,
  usual: StillLook,
): Promise<Drawn> {
  const plain = { picture: pictureOf(concept, { ...moment, room: stillRoom(usual.size) }), look: usual };
  const { picture, look } = showsTrail(moment) ? await stillWithTrail(story, moment, plain.picture, usual) : plain;
  const svg = squeeze(stillSvg(picture, concept.marks, look));
  return { svg, ...imageSize(look), summary: `${withoutIsolates(look.title)}: ${look.description}` };
}
