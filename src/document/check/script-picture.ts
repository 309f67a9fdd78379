/** Tells an author when a script's picture will be too tall or too crowded for a phone, and what to change. */
import { loadLayout, naturalTiers, sizeOf } from '../../elements/script/drawing/layout.ts';
import { needsSeats } from '../../elements/script/drawing/needs-seats.ts';
import { sumBy } from '../../elements/script/drawing/packing.ts';
import type { Plan } from '../../elements/script/drawing/tiers/plan.ts';
import { tiersOf } from '../../elements/script/drawing/tiers/tiers.ts';
import type { ScriptMoment } from '../../elements/script/script.types.ts';
import { oneLine } from '../../elements/script/script.words.ts';
import { excerpt } from '../../models/kernel/grammar.ts';
import { amountIn } from '../../models/script/amounts.ts';
import { assignmentsOf } from '../../models/script/holdings.ts';
import { scaleOf } from '../../models/script/scale.ts';
import type { Script } from '../../models/script/script.ts';

/** A phone's picture is this wide, and may be this tall if its controls are to share the screen. In px. */
const phone = { width: 358, height: 580 };

/** The advice depends on what takes the height: the number of rows, the cards, or the messages between them. */
function howToLower(script: Script, { cards, routes, height }: Plan): string {
  const cardOf = (participant: number) => cards.find(({ card }) => card.member.participant === participant)!.card;
  const rows = tiersOf(
    script,
    cards.map(({ card }) => card.member.participant),
  ).map((tier) => tier.map(cardOf));
  if (rows.length > 4)
    return `Its participants take ${rows.length} rows. Declare those that do not talk to each other one after another, so that they share a row, or leave one out`;
  const [longest] = [...routes].sort(
    ([, a], [, b]) => b.label.height - a.label.height || b.label.width - a.label.width,
  );
  if (longest && sumBy(rows, (row) => Math.max(...row.map((card) => card.height))) < height / 2)
    return `Its messages take most of that. Shorten texts such as "${excerpt(oneLine(longest[0].words))}", or put a caption between them, which clears the earlier arrows`;
  const [tallest] = rows.flat().sort((a, b) => b.height - a.height);
  return `The tallest card is that of "${oneLine(tallest!.member.name)}". Give it fewer names, or shorter values and lists`;
}

function crowdingIn(plans: readonly Plan[]): string[] {
  const narrow = plans.flatMap(({ cards }) => cards).find(({ card }) => card.isSplit);
  const covering = plans
    .flatMap(({ routes }) => [...routes])
    .filter(([link, { tieX }]) => link.message && tieX !== undefined);
  const texts = [...new Map(covering.map(([link]) => [link.row, `"${excerpt(oneLine(link.words))}"`])).values()];
  const notes: string[] = [];
  if (narrow)
    notes.push(
      `on a phone, the card of "${oneLine(narrow.card.member.name)}" is so narrow that a word is split. Shorten its name, values and tags, or have fewer participants share its row`,
    );
  // One or two such texts are easy to follow, because dots tie each to its own arrow.
  if (texts.length > 2)
    notes.push(
      `on a phone, the arrows are so crowded that ${texts.length} texts, such as ${texts[0]}, lie over other arrows. Shorten them, declare participants that talk to each other one after another, or put a caption between the messages, which clears the earlier arrows`,
    );
  return notes;
}

/** A `scale` with numbers and words in it was surely meant as a ruler. */
function failedRulersIn(script: Script): string[] {
  const failed = assignmentsOf(script).find(({ value }) => {
    if (value.kind !== 'list' || value.name.toLowerCase() !== 'scale' || scaleOf(value)) return false;
    const numbers = value.items.filter(({ text }) => amountIn(text)).length;
    return numbers > 0 && numbers < value.items.length;
  });
  if (!failed) return [];
  return [
    `the scale of "${oneLine(script.participants[failed.owner]!.name)}", ${excerpt(failed.value.text)}, is drawn as a list. A ruler needs at least two rising numbers with the same unit, as in [0 s, fresh, 60 s]`,
  ];
}

export async function notesOnPicture(moment: ScriptMoment): Promise<string[]> {
  const { script } = moment.state;
  await loadLayout(moment);
  const plans = needsSeats(script) ? [] : naturalTiers(moment, phone.width).map(({ plan }) => plan);
  const notes = [...crowdingIn(plans), ...failedRulersIn(script)];
  const { height } = sizeOf(moment, phone.width);
  if (height <= phone.height) return notes;
  const [tallest] = plans.sort((a, b) => b.height - a.height);
  const cure = tallest?.cards.length ? howToLower(script, tallest) : 'Use fewer participants, or split the script';
  return [
    `on a phone, the picture is about ${Math.round(height / 10) * 10} px tall, so a caption and its change may not be on screen together. ${cure}`,
    ...notes,
  ];
}
