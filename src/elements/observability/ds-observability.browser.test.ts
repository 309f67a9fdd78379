import { assert } from '../../../test/assert.ts';
import { expectConsole } from '../../../test/console.ts';
import { until } from '../../../test/until.ts';
import { describeFigure } from '../../../test/base/suite.ts';
import { fromBase64Url } from '../../story/run/snapshot.ts';
import { DsObservability } from './ds-observability.ts';

describeFigure('ds-observability', DsObservability, { labels: 'route:4' });

function make(attributes: { readonly [name: string]: string } = {}): DsObservability {
  const element = document.createElement('ds-observability');
  element.setAttribute('paused', '');
  element.setAttribute('scenario', 'default');
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  document.body.append(element);
  return element;
}

describe('ds-observability', () => {
  let element: DsObservability | null = null;
  afterEach(() => element?.remove());

  it('fires a HighLatency alert, then resolves it', () => {
    element = make();
    element.seek(1200);
    assert.deepEqual(element.readouts['alerts'], ['HighLatency']);
    element.seek(4500);
    assert.deepEqual(element.readouts['alerts'], []);
  });

  it('exports the run in each format, and suggests otlp-json for an unknown one', () => {
    element = make();
    element.seek(2000);
    assert.equal(element.export('otlp-json').trimEnd().split('\n').length, 3);
    assert.match(element.export('prometheus'), /http_requests_total\{service="gateway"/);
    assert.match(element.export('jaeger-json'), /^\{"data":\[/);
    assert.match(element.export('ndjson'), /"trace_id":"[0-9a-f]{32}"/);
    assert.match(element.export(), /"ds-snapshot"/);
    assert.throws(() => element!.export('pdf'), /otlp-json/);
  });

  it('caps label cardinality, with a warning', () => {
    expectConsole('warn', /labels/);
    element = make({ labels: 'route:4,user:90000' });
    assert.equal(element.labels, 'route:4,user:2500');
    element.seek(10);
    assert.equal(element.readouts['labelProduct'], 10_000);
  });

  it('accepts custom service names as action targets, and rejects a default name', () => {
    element = make({ services: 'edge,shop,stock' });
    element.seek(1000);
    assert.equal(element.readouts['services'], 3);
    assert.equal(element.act('strip-context', 'shop').ok, true);
    assert.equal(element.act('strip-context', 'payment').ok, false);
  });

  it('applies a lower sampling rate during a run', () => {
    element = make();
    element.seek(500);
    element.sampling = 0;
    element.seek(1500);
    assert.ok(Number(element.readouts['sampledOutByHead']) > 5);
  });

  /** Sets `src` and returns the error message, or an empty string if a run was loaded. */
  async function read(text: string | Uint16Array<ArrayBuffer>, attributes = {}): Promise<string> {
    element = make(attributes);
    await element.ready;
    const { hash } = element.snapshot();
    let told = '';
    element.addEventListener('ds-error', ({ detail }) => {
      told = detail.message;
    });
    const { fetch } = globalThis;
    globalThis.fetch = () => Promise.resolve(new Response(text));
    try {
      element.src = 'traces.json';
      await until(() => told !== '' || element!.snapshot().hash !== hash, 'a new run or a message');
    } finally {
      globalThis.fetch = fetch;
    }
    return told;
  }

  it('replays its own Jaeger and OpenTelemetry exports', async () => {
    for (const format of ['jaeger-json', 'otlp-json']) {
      const origin = make({ services: 'edge,shop,stock' });
      origin.seek(800);
      const text = origin.export(format);
      const first = /"trace[iI][dD]":"([0-9a-f]{32})"/i.exec(text)?.[1];
      origin.remove();
      assert.equal(await read(text), '');
      element!.seek(1500);
      assert.equal(element!.readouts['services'], 3);
      assert.equal(element!.readouts['requests'], element!.readouts['tracesKept']);
      assert.ok(Number(element!.readouts['tracesKept']) > 3);
      assert.ok(element!.export('jaeger-json').includes(first!), 'ids stay');
      element!.remove();
    }
  });

  it('opens a trace at the `time` attribute', async () => {
    const span = { traceId: 'a', id: 'b', timestamp: 1, duration: 900, localEndpoint: { serviceName: 'desk' } };
    assert.equal(await read(JSON.stringify([span]), { time: '2s' }), '');
    assert.equal(element!.snapshot().time, 2000);
    assert.equal(element!.readouts['tracesKept'], 1);
  });

  it('passes on no private value of a trace’s names', async () => {
    const localEndpoint = { serviceName: 'secret@example.com' };
    const span = { traceId: 'a', id: 'b', name: 'GET /reset?token=secret', timestamp: 1, duration: 900, localEndpoint };
    assert.equal(await read(JSON.stringify([span]), { time: '2s' }), '');
    const linked = fromBase64Url(element!.permalink().split('=').at(-1)!)!;
    const exported = ['ds-json', 'otlp-json', 'jaeger-json'].map((format) => element!.export(format));
    for (const text of [linked, await element!.toHtml(), ...exported])
      assert.ok(text.includes('GET /reset') && !text.includes('secret'), text);
  });

  it('replays a file that starts with a byte order mark', async () => {
    const origin = make({ services: 'édge,shop' });
    origin.seek(800);
    const text = `\ufeff${origin.export('otlp-json')}`;
    origin.remove();
    assert.equal(await read(text), '');
    element!.seek(1500);
    assert.match(element!.export('jaeger-json'), /"serviceName":"édge"/);
  });

  it('reports an invalid file and keeps the current run', async () => {
    expectConsole('warn', /src=/);
    assert.match(await read('{"resourceSpans":[]}'), /the file contains no spans; using the attributes instead$/);
    element!.seek(1200);
    assert.deepEqual(element!.readouts['alerts'], ['HighLatency']);
  });
});
