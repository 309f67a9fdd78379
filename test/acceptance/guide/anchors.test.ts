/** The guide's addresses keep working, and its links lead somewhere. */
import { parse } from 'parse5';
import { assert } from '../../assert.ts';
import { attribute, guide, sourceOf, tagsIn, withClass } from './page.ts';
import type { Tag } from './page.ts';

/** Ids that readers may have linked to, by the section that they lead to. Add to these lists, but never remove from them. */
const published = {
  page: 'overview shop opening',
  cap: `
    cap cap-title cap-one cap-ap cap-cp cap-three cap-challenge cap-store cap-crash cap-one-database cap-store-1
    cap-store-5 cap-store-3 term-availability cap-store-4 term-consistency cap-store-2 cap-store-6 cap-your-turn
    cap-triangle cap-whole cap-table corner-caption cap-compare settings-caption cap-deeper triangle-caption
    cap-sources`,
  consensus: `
    consensus consensus-title raft-problem raft-tie raft-beats raft-three raft-majority raft-behind raft-stop raft
    raft-sold-twice raft-1 raft-2 term-quorum raft-tied-votes raft-heartbeats raft-3 raft-4 term-term
    raft-complete-log raft-5 raft-6 consensus-your-turn raft-five consensus-whole consensus-table raft-parts-caption
    consensus-compare majority-caption consensus-deeper term-flp beat-caption besides-caption term-lease
    raft-challenge consensus-sources`,
  replication: `
    replication replication-title copies-none copies-lag copies-async copies-back copies-far copies-semi copies-load
    copies-challenge copies copies-4 copies-1 copies-2 copies-3 copies-5 copies-rejoin copies-wait copies-6
    copies-blocked copies-sync copies-reads replication-your-turn copies-all replication-whole replication-table
    strategy-caption term-rpo replication-compare replication-deeper ack-caption quorums-caption replication-sources`,
  partitions: `
    partitions partitions-title term-partition split-whole split-crash split-lww split-clocks split-siblings
    split-cart split-fence split-tokens split-quorum split-challenge split split-2 split-1 split-3 term-split-brain
    split-clocks-disagree split-4 split-5 split-merge split-6 split-token term-fencing-token split-votes
    partitions-your-turn split-all partitions-whole partitions-table resolve-caption partitions-compare
    partitions-deeper xyz-caption vectors-caption split-count split-counts partitions-sources`,
  observability: `
    observability observability-title signals-one signals-many signals-slow-share signals-logs signals-trace
    signals-payments signals-sampled signals-challenge signals signals-slow signals-1 signals-3 signals-2 signals-4
    signals-5 signals-6 observability-your-turn signals-all observability-whole observability-table signal-caption
    observability-compare term-exemplar observability-deeper traceparent-caption observability-sources`,
  mesh: `
    mesh mesh-title mesh-flaky mesh-proxies mesh-breaker mesh-returning mesh-repair mesh-identity mesh-rules
    mesh-canary mesh-testers mesh-no-match mesh-challenge proxies mesh-errors mesh-direct-call mesh-direct mesh-1
    mesh-3 mesh-2 mesh-retry mesh-return mesh-5 mesh-4 mesh-6 mesh-header mesh-your-turn mesh-all mesh-whole
    mesh-table mesh-table-caption mesh-compare breaker-caption mesh-deeper path-caption layout-caption mesh-sources`,
  hashing: `
    hashing hashing-title ring-modulo ring-circle ring-add-d ring-virtual ring-hot ring-challenge ring
    ring-modulo-lookup ring-modulo-add ring-2 ring-1 term-token ring-3 ring-4 ring-5 ring-hot-key hashing-your-turn
    ring-all hashing-whole hashing-table placement-caption hashing-compare spread-caption hashing-deeper ring-caption
    moves-caption hashing-sources`,
  balancing: `
    balancing balancing-title balance-alone balance-surge balance-slow balance-slow-b2 balance-least balance-weights
    balance-paths balance-layer-4 balance-pinned balance-crash balance-challenge balance balance-sale
    balance-one-server balance-1 balance-unfair balance-6 balance-algorithms balance-paths-step balance-connections
    balance-3 balance-2 balance-4 balancing-your-turn balance-5 balancing-whole balancing-table algorithm-caption
    balancing-compare balancing-deeper turns-caption defaults-caption balancing-sources`,
  queues: `
    queues queues-title stream-direct stream-queue stream-log stream-rewind stream-behind stream-shared stream-keyed
    stream-replicated stream-rejoin stream-repeat stream-once stream-challenge stream stream-down stream-1
    stream-drained stream-3 stream-6 term-offset stream-lag stream-5 stream-key stream-broker-crash
    stream-broker-returns stream-twice stream-4 stream-lose stream-exactly-once queues-your-turn stream-2 queues-whole
    queues-table queues-table-caption queues-compare promise-caption queues-deeper orders-caption kept-caption
    term-high-watermark queues-sources`,
  commit: `
    commit commit-title votes-crash votes-two votes-restart votes-lossy votes-trouble votes-return votes-outage
    pay-unknown pay-loss pay-key pay-losses pay-outbox pay-saga votes-challenge votes votes-half votes-two-writes
    votes-naive votes-1 term-coordinator votes-2 votes-no votes-3 votes-4 term-in-doubt votes-recovery votes-unknown
    votes-key votes-charged-twice pay-twice votes-outbox votes-saga commit-your-turn votes-all commit-whole
    commit-table commit-remedies-caption commit-compare choice-caption commit-deeper commit-cost-caption votes-shared
    votes-replicated commit-sources`,
  yours: `
    yours yours-title storm-calm storm-hidden storm-retries storm-budget storm-shed storm-jitter storm-spread
    storm-challenge storm storm-1 storm-2 storm-recovers storm-retry storm-flaky-step storm-flaky storm-3 storm-again
    term-metastable storm-budget-step storm-4 storm-jitter-step yours-your-turn storm-all yours-whole yours-table
    yours-remedies-caption yours-compare yours-wait-caption yours-deeper yours-sources`,
  ending: 'ending ending-title',
  contents: 'contents',
};

const idsIn = (page: typeof guide | Tag): string[] => tagsIn(page).flatMap((tag) => attribute(tag, 'id') ?? []);
const linksIn = (node: typeof guide | Tag): string[] => tagsIn(node).flatMap((tag) => attribute(tag, 'href') ?? []);
const ids = idsIn(guide);
const chapters = withClass(guide, 'chapter');

describe("the guide's anchors", () => {
  for (const [name, list] of Object.entries(published))
    it(`include every published one of ${name}`, () => {
      const section = tagsIn(guide).find((tag) => attribute(tag, 'id') === name);
      const present = section ? [name, ...idsIn(section)] : ids;
      assert.deepEqual(
        list.match(/\S+/g)!.filter((id) => !present.includes(id)),
        [],
      );
    });

  it('are not used twice', () => {
    assert.deepEqual(
      ids.filter((id, at) => ids.indexOf(id) !== at),
      [],
    );
  });

  for (const file of ['', 'protocols.html', 'outages.html'])
    it(`exist for every link into ${file || 'the guide itself'}`, async () => {
      const targets = file ? idsIn(parse(await sourceOf(file))) : ids;
      const links = linksIn(guide).filter((href) => href.startsWith(`${file}#`));
      assert.ok(links.length > 0);
      assert.deepEqual(
        links.filter((href) => !targets.includes(href.slice(file.length + 1))),
        [],
      );
    });

  it("lead each footnote to an entry in its own chapter's sources", () => {
    for (const chapter of chapters) {
      const id = `${attribute(chapter, 'id')}-sources`;
      const entries = tagsIn(withClass(chapter, 'sources')[0]!).filter(({ tagName }) => tagName === 'li');
      for (const footnote of withClass(chapter, 'ref')) {
        const label = attribute(footnote, 'aria-label')!;
        assert.equal(attribute(footnote, 'href'), `#${id}`);
        assert.ok(Number(label.replace('Source ', '')) <= entries.length, `${id}: ${label}`);
      }
    }
  });
});
