/** What `find` says about the handlers that lead to a violation in an author's protocol. */
import { causesOf } from '../../elements/protocol/handlers/causes.ts';
import { HandlerLog } from '../../elements/protocol/handlers/handler-log.ts';
import type { ProtocolStory } from '../../elements/protocol/handlers/handler-log.ts';
import { logsOf } from '../../elements/protocol/handlers/logs.ts';
import type { Logs } from '../../elements/protocol/handlers/logs.ts';
import { describeStep, itemText } from '../../elements/protocol/handlers/step-text.ts';
import type { StepText } from '../../elements/protocol/handlers/step-text.ts';
import type { ProtocolConcept } from '../../elements/protocol/protocol.concept.ts';
import { kebabCase } from '../../models/protocol/definition.ts';
import { toUs } from '../../story/run/time.ts';
import type { Story } from '../../story/story.ts';
import { oneLine } from '../../document/source/page.ts';

const timeWidth = 9;
const labelWidth = 9;
const lineWidth = 100;

/** Short items share a line. */
function packed(items: readonly string[]): string[] {
  const lines: string[] = [];
  for (const item of items)
    if (lines.length > 0 && lines.at(-1)!.length + item.length < lineWidth) lines.push(`${lines.pop()}; ${item}`);
    else lines.push(item);
  return lines;
}

const linesOf = ({ time, title, rows }: StepText): string[] => [
  `${time.padStart(timeWidth)}  ${oneLine(title)}`,
  ...rows.flatMap(({ label, items }) =>
    packed(items.map((item) => oneLine(itemText(item)))).map(
      (line, at) => ' '.repeat(timeWidth + 4) + (label && (at === 0 ? label : '').padEnd(labelWidth)) + line,
    ),
  ),
];

/** A terminal has no colours for the cells, so their meanings follow in brackets. */
function tableOf({ indexes, rows }: Logs): string[] {
  const table = [
    ['', ...indexes.map(String)],
    ...rows.map(({ name, cells }) => [
      name,
      ...cells.map((cell) => (cell?.meaning ? `${cell.text} (${cell.meaning})` : (cell?.text ?? ''))),
    ]),
  ].map((row) => row.map(oneLine));
  const widths = table[0]!.map((_, at) => Math.max(...table.map((row) => row[at]!.length)));
  return table.map((row) => `  ${row.map((cell, at) => cell.padEnd(widths[at]!)).join('  ')}`.trimEnd());
}

/** @param found - A story of a protocol, whose recipe has a `violation`. */
export async function handlersOf(found: Story, maxSteps?: number): Promise<string[]> {
  const story = found as unknown as ProtocolStory;
  const { protocol } = story.concept as ProtocolConcept;
  const { text, recipe, nameOf } = story;
  const guarantee = protocol.guarantees.find((name) => kebabCase(name) === recipe.violation!.guarantee)!;
  const log = new HandlerLog(story);
  const last = await log.violation(guarantee, toUs(recipe.violation!.timeMs));
  const all = [...(await log.before(last)), last];
  const { steps, omitted } = causesOf(all, guarantee, maxSteps);
  const state = await log.stateAfter(last);
  const logs = logsOf(protocol, state, nameOf.at(state));
  return [
    `${text('handlers.causes')} (${text('handlers.share', { count: steps.length, total: all.length })}):`,
    ...(omitted > 0 ? [text('handlers.omitted', { count: omitted })] : []),
    ...steps.flatMap((step) => linesOf(describeStep(step, story, state))),
    ...(logs ? [`${text('handlers.logs')}:`, ...tableOf(logs)] : []),
  ];
}
