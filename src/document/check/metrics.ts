/** Notes the assumptions behind the metrics that an author asks a `<ds-system>` for. */
import { defaultNames } from '../../elements/chart/defaults.ts';
import { systemOf } from '../../elements/system/description.ts';
import { assumptionsBehind } from '../../elements/system/metrics.ts';
import type { Assumption, Metric } from '../../elements/system/metrics.ts';
import { measures } from '../../elements/system/system.measures.ts';
import type { NodeConfig } from '../../models/system/config.ts';
import { keyOf } from '../../models/system/reading/names.ts';
import { diagramOf, diagramWithId, idsIn } from '../../story/markup/find-diagram.ts';
import { parseStep } from '../../story/markup/parse-step.ts';
import { entryOf } from '../../story/text/measures.ts';
import type { SourceProblem } from '../source/diagnostics.ts';
import type { Diagram } from '../source/diagram.ts';
import type { Page } from '../source/page.ts';

/** The other readouts are outcomes. Null marks a count of replicas, which is not a measurement of traffic. */
const metrics: { readonly [Entry in keyof typeof measures]?: Metric | null } = {
  requestsPerSecond: 'rate',
  asked: 'rate',
  'calls.<link>': 'calls',
  'peakCalls.<link>': 'calls',
  'tokensLeft.<link>': 'calls',
  'hitShare.<part>': 'calls',
  'replicas.<part>': null,
  'ready.<part>': null,
  'starting.<part>': null,
  'restarts.<part>': null,
};

/** The readouts that values, charts and steps show, with the line of each. */
function requestsFor({ figure, story }: Diagram, page: Page): readonly { line: number; name: string }[] {
  const companions = page.root.querySelectorAll('ds-value,ds-chart,[data-ds=value],[data-ds=chart]');
  const shown = companions.flatMap((element) => {
    const get = (name: string): string => element.getAttribute(name) ?? element.getAttribute(`data-ds-${name}`) ?? '';
    const ids = idsIn(get('for'));
    const diagrams = ids.length > 0 ? ids.map((id) => diagramWithId(element, id)) : [diagramOf(element)];
    if (!diagrams.includes(figure.element)) return [];
    const names = element.matches('ds-value,[data-ds=value]')
      ? [get('name')]
      : (get('name') || defaultNames({ story, measures })).split(/[\s,;]+/);
    return names.map((name) => ({ line: element.line, name: name.trim() }));
  });
  const steps = figure.steps.map((step) => ({ line: step.line, name: parseStep(step).readout?.name ?? '' }));
  return [...shown, ...steps].sort((a, b) => a.line - b.line);
}

function assumptionsOf(name: string, { story }: Diagram): readonly Assumption[] {
  const { settings } = story.recipe;
  const { nodes } = systemOf(settings).config;
  const entry = (entryOf(name, measures) ?? entryOf(`${name}.*`, measures)) as keyof typeof measures | undefined;
  if (entry === undefined || metrics[entry] === null) return [];
  const metric = metrics[entry] ?? 'outcome';
  if (!entry.includes('<')) return assumptionsBehind({ settings }, metric);
  // A link's metric is its caller's. Without a part, a chart plots all of them.
  const written = keyOf(name.split(/[.>]/)[1] ?? '');
  const at = nodes.findIndex((node) => [node.id, node.name, node.label].some((each) => keyOf(each) === written));
  // A backlog depends on the queue's consumers.
  const parts = at < 0 || nodes[at]!.kind === 'queue' ? [...nodes.keys()] : [at];
  return parts.flatMap((part) => assumptionsBehind({ settings }, metric, part));
}

function describe(part: NodeConfig, names: readonly Assumption['name'][]): string {
  const values = { ...part, time: `${part.timeUs / 1000}ms`, think: `${part.thinkUs / 1000}ms` };
  const attributes = [...new Set(names)].map((name) =>
    name === 'calls' ? 'calls (the share of each arrow)' : `${name}="${values[name]}"`,
  );
  return [part.name, ...attributes].join(' ');
}

/** One note for each diagram, at the first metric that rests on an assumption. */
export function checkMetrics(diagram: Diagram, page: Page): SourceProblem[] {
  const found = requestsFor(diagram, page)
    .map((request) => ({ ...request, assumptions: assumptionsOf(request.name, diagram) }))
    .filter(({ assumptions }) => assumptions.length > 0);
  if (found.length === 0) return [];
  const names = [...new Set(found.map(({ name }) => name))];
  const all = found.flatMap(({ assumptions }) => assumptions);
  const parts = systemOf(diagram.story.recipe.settings).config.nodes.flatMap((part, at) => {
    const own = all.flatMap((each) => (each.at === at ? each.name : []));
    return own.length > 0 ? describe(part, own) : [];
  });
  const subject = `${names.join(', ')} ${names.length > 1 ? 'rest' : 'rests'}`;
  return [
    { line: found[0]!.line, text: `${subject} on assumed numbers: ${parts.join('; ')}. Set them with <ds-node>` },
  ];
}
