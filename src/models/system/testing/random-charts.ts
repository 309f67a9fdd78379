/** For tests: random flowcharts, each written in two ways that mean the same. */
import fc from 'fast-check';

const nodes = `users[Users] staff[Staff_browser] app[Mobile_App] ui[Frontend] till[Till] lb[Load_Balancer] api[Shop_API]
  bridge[Bridge] app1[App_1] app2[App_2] worker[Worker] cron[Cron] db[(Orders)] sql[SQL_endpoint] pg1[(Postgres_1)]
  pg2[(Postgres_2)] spare[(Standby)] kv[Redis] cdn[CDN] queue[Kafka] pay[Stripe] files[S3_bucket] extra[Search_optional]
  watch[Prometheus] zone`
  .split(/\s+/)
  .map((node) => node.replace(/_/g, ' '));
const oneWay = [
  '-->',
  '-->',
  '-->',
  '-->',
  '-->',
  '-->',
  '-.->',
  '-.->',
  '---',
  '-->|response|',
  '-->|consumes|',
  '-.->|failover|',
  '-->|replication|',
  '-->|async|',
];
const twoWay = ['<-->', '<-->', '<--->', '<==>', '<-.->', 'o--o', 'x--x', 'o==o', '<-- reads -->', '<-->|events|'];

const lineAmong = (names: readonly string[]) =>
  fc.record({
    ends: fc.shuffledSubarray([...names], { minLength: 2, maxLength: 2 }),
    arrow: fc.constantFrom(...oneWay, ...twoWay),
    isSwapped: fc.boolean(),
    place: fc.nat(99),
  });

function textOf(lines: readonly { readonly ends: readonly string[]; readonly arrow: string }[], inner: string): string {
  const zone = lines.some(({ ends }) => ends.includes('zone')) ? ['subgraph zone', inner, 'end'] : [];
  return ['flowchart LR', ...zone, ...lines.map(({ ends, arrow }) => ends.join(` ${arrow} `))].join('\n');
}

/** `rewritten` has its lines in another order, and the ends of some two-way arrows swapped. */
export const randomCharts = fc
  .subarray(nodes.slice(1), { minLength: 3, maxLength: 6 })
  .chain((names) => fc.array(lineAmong([nodes[0]!, ...names]), { minLength: 2, maxLength: 8 }))
  .map((lines) => ({
    chart: textOf(lines, 'maps <--> trips'),
    rewritten: textOf(
      lines
        .map((line) =>
          line.isSwapped && twoWay.includes(line.arrow) ? { ...line, ends: [...line.ends].reverse() } : line,
        )
        .sort((a, b) => a.place - b.place),
      'trips <--> maps',
    ),
  }));
