/** Checks the callouts about a crash, and about who took over, in runs with random crashes. */
import { parse } from 'parse5';
import type { ModelEvent } from '../../../src/models/kernel/model.ts';
import { Stream } from '../../../src/models/kernel/random.ts';
import { pick } from '../../../src/models/kernel/testing.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { diagramsIn, readDiagram } from '../guide/page.ts';

type Name = (id: string) => string;

/** Every callout that the events justify, with the node that an overview's must point at. */
function truthsOf(events: readonly ModelEvent[], name: Name): ReadonlySet<string> {
  const truths = new Set<string>();
  for (const { type, node = '', data } of events) {
    if (type.endsWith('.crash')) truths.add(`${name(node)} crashed`);
    if (type.endsWith('.recover')) truths.delete(`${name(node)} crashed`);
    if (type === 'mq.delivered' && Number(data['attempt']) > 1)
      truths.add(`Message ${String(data['id']).slice(1)} redelivered to ${name(node)}`);
    for (const [member, partition] of ((data['assigned'] ?? []) as string[]).map((pair) => pair.split(':')))
      truths.add(`${name(member!)} now reads Partition ${partition}`);
    const path = (data['path'] ?? []) as string[];
    if (data['ok'] === true && path.length > 2) truths.add(`Served by another replica at ${path.at(-1)}`);
    if (data['ok'] === false) truths.add(`Request failed at ${path[0]}`);
  }
  return truths;
}

describe('the callout after a crash', () => {
  for (const [markup, targets, wanted] of [
    ['ds-message-queue scenario="consumer-failover"', ['g1-2', 'g1-3'], 'now reads'],
    ['ds-message-queue scenario="redelivery"', ['g1-1', 'g1-2'], 'redelivered'],
    ['ds-overview scenario="fault-tolerance" request-rate="2"', ['n2', 'n5', 'n8'], 'Served'],
  ] as const)
    it(`is true in <${markup}>`, async () => {
      const { story } = await readDiagram(diagramsIn(parse(`<${markup} id="any">`))[0]!);
      const [run, random] = [startRun(story), Stream.named(1, 'reader')];
      let wasSeen = false;
      for (let step = 1; step <= 100; step += 1) {
        run.seek(step * 410);
        if (step > 40 && random.chance(0.2))
          run.act({ action: pick(random, ['crash', 'recover']), target: pick(random, [...targets]) }, 'user');
        const moment = momentOf(story, run);
        const label = pictureOf(story.concept, moment).labels.find(({ id }) => id === 'cause');
        if (!label) continue;
        const truths = truthsOf(run.timeline.events(0, Infinity), moment.name);
        assert.ok(
          truths.has(label.text) || truths.has(`${label.text} at ${label.node}`),
          `step ${step}: ${label.text}`,
        );
        wasSeen ||= label.text.includes(wanted);
      }
      assert.ok(wasSeen);
    });
});
