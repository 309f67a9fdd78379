/** Every step and example in the guide shows what its text describes. */
import { parse } from 'parse5';
import { runCommand } from '../../../src/cli/main.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { failedClaims } from '../../../src/story/checks/failed-claims.ts';
import { inEnglish } from '../../../src/story/text/message.ts';
import { dryRun } from '../../../src/story/run/dry-run.ts';
import { startWithIds, storyLength } from '../../../src/story/story.ts';
import { overlaps, solidBox } from '../../../src/scene/layout/boxes.ts';
import type { Layout } from '../../../src/scene/layout/labels.ts';
import { PictureBuilder } from '../../../src/scene/picture.ts';
import { serializeOuter } from 'parse5';
import { readPage } from '../../../src/document/source/page.ts';
import { assert } from '../../assert.ts';
import { attribute, examples, guide, readDiagram, sourceOf, tagsIn, textOf, withClass } from '../guide/page.ts';
import { cropped } from './cropped.ts';
import { chapters, desktopDefects, restingPictures, scenes, withSmallPhone } from './guide-pictures.ts';
import { blankValues, collisionsOf, onSigns } from './label-defects.ts';
import { misreadingsOf } from './misreadings.ts';
import { seenAt } from './moments.ts';
import { drawMarks, pictureOf } from '../../../src/story/picture/picture-of.ts';
import { momentOf } from '../../../src/story/moment.ts';

const labelsOf: Record<string, readonly RegExp[]> = {};
for (const chapter of withClass(guide, 'chapter'))
  Object.assign(labelsOf, (await import(`../guide/controls/${attribute(chapter, 'id')}.ts`)).labels);

/** Labels that must be visible at the end of an example. */
const exampleLabels: Readonly<Record<string, readonly RegExp[]>> = {
  'semi-sync': [/semi-sync/],
  crdt: [/(?:mug[^]*){2}/, /(?:tea[^]*){2}/],
  'open-circuit': [/open/i],
  'header-routing': [/user=beta/],
  // No probe has failed, so there is no count.
  'passive-checks': [/down $/im],
};

const textsOf = ({ texts }: Layout): string =>
  texts.map(({ text, caption = '', badge = '' }) => `${text}${caption} ${badge}`.replaceAll('\n', ' ')).join('\n');

/** A scene with the value that its slider gives one of its attributes. */
function sceneWith(scene: string, name: string, value: string) {
  const [, tag] = scenes.find(([id]) => id === scene)!;
  return { ...tag, attrs: [...tag.attrs.filter((each) => each.name !== name), { name, value }] };
}

describe('the guide', () => {
  for (const [name, tag] of examples)
    it(`meets every expectation of ${name} (${tag.tagName}), and none of its actions is rejected`, async () => {
      const { story, claims, endMs, problems } = await readDiagram(tag);
      assert.deepEqual(problems, []);
      assert.ok(claims.length > 0);
      assert.deepEqual(
        (await failedClaims(claims, story, endMs)).map(({ phrase }) => inEnglish(phrase)),
        [],
      );
      const own = [0, story.recipe.actions.length] as const;
      assert.deepEqual(
        (await dryRun({ ...story, own, endMs }, () => true)).filter(({ refusal }) => refusal),
        [],
      );
    });

  it('puts a stop sign beside the customer who was rejected, and not beside the other', async () => {
    for (const { picture } of await restingPictures(sceneWith('split-quorum', 'policy', 'quorum')))
      assert.deepEqual(
        picture.solids.filter(({ body }) => body === 'no-entry').map(({ node }) => node),
        ['c1'],
      );
  });

  for (const [scene, name, value, labels] of [
    ['split-siblings', 'resolve', 'lww', [/Timestamp/, /€8/, /€12 is lost/]],
    ['split-tokens', 'no-token-check', '', [/token 1/, /token 2/, /Stale write/, /€12/]],
    ['signals-sampled', 'sampling', '100%', [/A slow request was traced/]],
    ['pay-outbox', 'keep-note', 'memory', [/erased the message/, /Lost/, /Unpaid/]],
    ['pay-saga', 'on-failure', 'stop', [/Declined/, /Reserved/]],
  ] as const)
    it(`labels the alternative that the reader chooses in ${scene} (${sceneWith(scene, name, value).tagName})`, async () => {
      for (const { layout, where } of await restingPictures(sceneWith(scene, name, value)))
        for (const label of labels) assert.match(textsOf(layout), label, where);
    });

  it('gives each step an expectation, and pauses it at the requested time', async () => {
    for (const [name, tag] of scenes) {
      const { steps, plan, endMs } = await readDiagram(tag);
      assert.ok(
        steps.every(({ expect }) => expect),
        name,
      );
      assert.deepEqual(
        plan.steps.map(({ restMs }) => restMs),
        steps.map(({ untilMs }) => untilMs ?? endMs),
        name,
      );
    }
  });

  it('plays each evenly paced step in at most 14 seconds', async () => {
    const slow: string[] = [];
    for (const [name, tag] of scenes) {
      const { story, plan, settings, steps } = await readDiagram(tag);
      const run = startWithIds(story);
      for (const [at, { atMs, restMs }] of plan.steps.entries()) {
        // Automatic pacing fits a step into ten seconds, whatever the diagram's speed.
        if (steps[at]!.pace === 'auto') continue;
        const slice = (restMs - atMs) / 100;
        const slices = Array.from({ length: 100 }, (_, index) => slice / run.paceAt(atMs + index * slice));
        const seconds = slices.reduce((sum, each) => sum + each) / Number(settings.get('speed'));
        if (seconds > 14)
          slow.push(`${name}, step ${at + 1}: ${seconds.toFixed(1)} s at speed ${settings.get('speed')}`);
      }
    }
    assert.ok(slow.length === 0, slow.join('\n'));
  });

  it('ends each chapter’s steps with a challenge, which only a sandbox may follow', () => {
    assert.equal(chapters.length, 11);
    for (const chapter of chapters) {
      const steps = tagsIn(chapter).filter((tag) => attribute(tag, 'data-ds-for'));
      const last = steps.at(textOf(steps.at(-1)!).includes('Sandbox: ') ? -2 : -1)!;
      assert.ok(
        tagsIn(last).some(({ tagName }) => tagName === 'ds-challenge'),
        attribute(chapter, 'id'),
      );
    }
  });

  it('passes ds-elements check, and every loss in a challenge has a reason', async () => {
    const desk = new FakeMachine({ 'index.html': await sourceOf('index.html') });
    assert.equal(await runCommand(['check', 'index.html'], desk), 0, desk.complaints.join('\n'));
    // A missing reason or an unmarked dead end is only a note.
    assert.deepEqual(
      desk.complaints.filter((line) => !line.includes('rests on assumed numbers')),
      [],
    );
  });

  it('puts the correct quiz answer in each position at least four times', () => {
    const positions = withClass(guide, 'quiz').map((quiz) =>
      tagsIn(quiz)
        .filter(({ tagName }) => tagName === 'input')
        .findIndex((tag) => attribute(tag, 'data-correct') === ''),
    );
    for (const position of [0, 1, 2, 3]) assert.ok(positions.filter((each) => each === position).length >= 4);
  });

  for (const [scene, tag] of scenes) {
    const name = `${scene} (${tag.tagName})`;

    it(`keeps every node in frame at the end of each step of ${name}`, async () => {
      // With any other camera, `data-ds-look` crops the picture.
      assert.equal(attribute(tag, 'camera'), 'fit');
      for (const { picture, camera, unknown, where } of await restingPictures(tag)) {
        assert.deepEqual(unknown, [], where);
        assert.deepEqual(cropped(picture, camera), [], where);
      }
    });

    it(`keeps each label of ${name} on the stage, and off the nodes and the other labels`, async () => {
      const defects = (await restingPictures(tag)).flatMap((seen) =>
        [...collisionsOf(seen), ...onSigns(seen), ...misreadingsOf(seen)].map(
          ({ kind, what }) => `${seen.id}, ${seen.where}: ${kind} ${what}`,
        ),
      );
      assert.deepEqual(defects, []);
    });

    it(`shows every value of ${name}, even on a small phone`, async () => {
      for (const seen of await withSmallPhone(tag))
        assert.deepEqual(blankValues(seen), [], `${seen.id}, ${seen.where}`);
    });

    it(`fills a desktop's stage with ${name}, in text as large as the body text`, async () => {
      assert.deepEqual(await desktopDefects(tag), []);
    });

    it(`shows the labels that the steps of ${name} refer to`, async () => {
      for (const { id, layout, where } of await restingPictures(tag))
        for (const label of labelsOf[id] ?? []) assert.match(textsOf(layout), label, where);
    });
  }

  for (const [name, labels] of Object.entries(exampleLabels))
    it(`shows the labels that the example ${name} refers to`, async () => {
      const { story, endMs } = await readDiagram(examples.get(name)!);
      const run = startWithIds(story);
      run.seek(endMs);
      for (const width of [358, 824]) {
        const builder = new PictureBuilder();
        drawMarks(story.concept, { ...momentOf(story, run), tall: width < 480 }, builder);
        const { layout, where } = seenAt(builder.picture(), width, name);
        for (const label of labels) assert.match(textsOf(layout), label, where);
      }
    });

  it('lists labels only for steps that exist', () => {
    const ids = tagsIn(guide).map((tag) => attribute(tag, 'id'));
    for (const id of Object.keys(labelsOf)) assert.ok(ids.includes(id), id);
  });

  it('shows the tick that the step on synchronous replication names (ds-replication)', async () => {
    for (const { picture, where } of await restingPictures(scenes.find(([name]) => name === 'copies-far')![1]))
      assert.ok(
        picture.packets.some(({ body }) => body === 'tick'),
        where,
      );
  });

  it('rests with an error on its way to the customer in the step on spreading errors (ds-system)', async () => {
    for (const { picture, where } of await restingPictures(scenes.find(([name]) => name === 'mesh-flaky')![1]))
      assert.ok(
        picture.paints.some(({ id, tone }) => id === 'route/customers>cart/back' && tone === 'fail'),
        where,
      );
  });

  it('draws an arrow to each read replica, but only with the layer for it (ds-system)', async () => {
    for (const [show, count] of [
      ['replica-reads', 2],
      ['none', 0],
    ] as const)
      for (const { picture, where } of await restingPictures(sceneWith('copies-load', 'show', show)))
        assert.equal(picture.paints.filter(({ id }) => id.includes('/reads-')).length, count, where);
  });

  it('shows both values of a conflict once the reader reconnects the whole system of the chapter on partitions', async () => {
    const whole = withClass(guide, 'whole')
      .flatMap(tagsIn)
      .find(({ tagName }) => tagName === 'ds-network-partition')!;
    const page = await readPage('whole.html', new FakeMachine({ 'whole.html': serializeOuter(whole) }));
    const { story } = [...page.diagrams.values()][0]!;
    const run = startWithIds(story);
    const endMs = storyLength(story);
    run.seek(endMs);
    run.act({ action: 'heal' }, 'user');
    for (let ms = 0; ms < 20_000 && !run.timeline.last('partition.conflict'); ms += 100) run.seek(endMs + ms);

    for (const width of [358, 824]) {
      const picture = pictureOf(story.concept, { ...momentOf(story, run), tall: width < 480 });
      assert.match(textsOf(seenAt(picture, width, 'whole').layout), /^2 \n3 \n[^]*Server 1 2 siblings/);
    }
  });

  it('draws the shop’s stale read only in the step that is about it', async () => {
    const withRead = scenes.filter(([name]) => ['copies-lag', 'copies-async'].includes(name));
    const seen = await Promise.all(withRead.map(([, tag]) => restingPictures(tag)));
    const steps = seen.flat().filter(({ picture }) => picture.paints.some(({ id }) => id === 'read'));
    assert.deepEqual([...new Set(steps.map(({ id }) => id))], ['copies-2']);
  });

  it('bundles the responses to a crowd, which would otherwise cover each other', async () => {
    const { story } = await readDiagram(scenes.find(([name]) => name === 'storm-jitter')![1]);
    const run = startWithIds(story);
    run.seek(1000);
    const { solids } = pictureOf(story.concept, momentOf(story, run));
    const mugs = solids.filter(({ body }) => body === 'mug');
    assert.ok(mugs.length > 4 && mugs.every(({ id }) => id.includes('/bundle-')));
  });

  it('writes each log line on its own row of the paper, even on a small phone', async () => {
    const [, tag] = scenes.find(([name]) => name === 'signals-logs')!;
    for (const seen of await withSmallPhone(tag)) {
      const { picture, camera, layout, where } = seen;
      const rows = picture.labels.filter(({ id }) => id.startsWith('logs/row-'));
      const paper = picture.paints.flatMap((paint) =>
        paint.id === 'logs/roll' && 'points' in paint ? paint.points : [],
      );
      const edges = paper.map((at) => camera.project({ y: 0, ...at }).x);
      assert.equal(rows.length, 5);
      assert.deepEqual(collisionsOf(seen), [], where);
      for (const { id, at } of rows) {
        const { left, right, y } = layout.texts.find(({ key }) => key === `label/${id}`)!;
        assert.ok(Math.abs(y - camera.project(at).y) < 1, `${where}: ${id} is on its row`);
        assert.ok(left > Math.min(...edges) && right < Math.max(...edges), `${where}: ${id} is on the paper`);
      }
    }
  });

  it('draws the outbox only if the shop has one (ds-checkout)', async () => {
    for (const place of ['outbox', 'memory'])
      for (const { picture, where } of await withSmallPhone(sceneWith('pay-outbox', 'keep-note', place)))
        assert.equal(
          picture.solids.some(({ body }) => body === 'outbox'),
          place === 'outbox',
          where,
        );
  });

  it('keeps the items of a protocol on a small phone', async () => {
    for (const { layout, where } of await withSmallPhone(sceneWith('pay-saga', 'on-failure', 'undo')))
      assert.match(textsOf(layout), /For sale again/, where);
  });

  it('keeps the name of the cut-off leader on its own side of the partition (ds-raft-cluster)', async () => {
    const seen = await restingPictures(scenes.find(([name]) => name === 'raft-three')![1]);
    for (const { picture, camera, layout, where } of seen.filter(({ id }) => id === 'raft-5')) {
      const border = camera.project({ ...picture.walls[0]!.points.at(-1)!, y: 0 }).x;
      assert.ok(layout.texts.find(({ text }) => /Server\s2/.test(text))!.x > border, where);
    }
  });

  it('keeps labels off the logs of the replicas', async () => {
    const [, tag] = scenes.find(([name]) => name === 'copies')!;
    for (const { picture, camera, layout, where } of await restingPictures(tag)) {
      const parts = (pattern: RegExp) => picture.solids.filter(({ id }) => pattern.test(id));
      // Three logs of at least three records. A rail also covers the slots that are still empty.
      const [records, rails] = [parts(/^[pr]\d\/\d/), parts(/^[pr]\d\/rail$/)];
      assert.ok(records.length >= 9 && rails.length === 3, where);
      const slots = [...records, ...rails].map((slot) => solidBox(camera, slot));
      const covering = layout.texts.filter(
        (text) => text.kind !== 'digit' && slots.some((slot) => overlaps(text, slot, -1)),
      );
      assert.deepEqual(
        covering.map(({ text }) => text),
        [],
        where,
      );
    }
  });

  for (const [name, pattern] of [
    ['ring-circle', /^key\/\d+$/],
    ['ring', /^key\/\d+$/],
    ['stream-repeat', /\/result\//],
    ['stream-shared', /^P\d\/(?:\d|bookmark)/],
  ] as const)
    it(`keeps the small objects of ${name} off each other`, async () => {
      const [, tag] = scenes.find(([id]) => id === name)!;
      let compared = 0;
      for (const { picture, camera, where } of await restingPictures(tag)) {
        const boxes = picture.solids
          .filter(({ id }) => pattern.test(id))
          .map((solid) => ({ id: solid.id, ...solidBox(camera, solid) }));
        for (const [at, one] of boxes.entries())
          for (const other of boxes.slice(at + 1)) {
            assert.ok(!overlaps(one, other, -1), `${where}: ${one.id} and ${other.id}`);
            compared += 1;
          }
      }
      assert.ok(compared > 0);
    });

  it('has an example for every button, and a button for every example', () => {
    const named = new Set(tagsIn(guide).flatMap((tag) => attribute(tag, 'data-example') ?? []));
    assert.deepEqual([...named].sort(), [...examples.keys()].sort());
  });

  it('shares its navigation with the other pages', async () => {
    const linksOf = (page: typeof guide) =>
      tagsIn(tagsIn(page).find((tag) => attribute(tag, 'aria-label') === 'Pages')!)
        .filter(({ tagName }) => tagName === 'a')
        .map((link) => [attribute(link, 'href')!, textOf(link)] as const);
    const links = linksOf(guide);
    assert.deepEqual(
      links.map(([, name]) => name),
      ['Guide', 'Short version', 'Gallery', 'Editor', 'Docs'],
    );
    for (const name of ['short', 'elements', 'editor', 'outages', 'protocols', 'side-by-side', 'blog-post'])
      assert.deepEqual(linksOf(parse(await sourceOf(`${name}.html`))), links, name);
  });
});
