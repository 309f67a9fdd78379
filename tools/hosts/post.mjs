/**
 * The post that every host publishes. It includes things that hosts tend to mangle: `>`, braces, brackets, blank lines
 * and a shared id.
 */

const fence = (language, source) => `\`\`\`${language}\n${source}\n\`\`\``;

const story = `<ds-raft-cluster id="raft" scenario="none" until="1500ms" expect="one-leader" paused>
    The leader crashes, and the others elect a new one.

    <ds-at time="500ms" do="crash" target="leader"></ds-at>
    <ds-note time="500ms" until="900ms">No heartbeat reaches the followers.</ds-note>
    <span slot="caption">A failover.</span>
</ds-raft-cluster>
<p><button commandfor="raft" command="--seek 600ms">Skip to the crash</button></p>`;

export const steps = `<ds-steps>
  <ds-raft-cluster id="cluster" scenario="none" view="2d">Five servers.</ds-raft-cluster>
  <p data-ds-for="cluster" data-ds-time="200ms">
    One server leads.
  </p>
  <p data-ds-for="cluster" data-ds-time="500ms" data-ds-do="crash leader">The leader crashes.</p>
  <p data-ds-for="cluster" data-ds-time="900ms">Another server takes over.</p>
</ds-steps>`;

/** The same steps in the form that allows Markdown. */
export const markdownSteps = `<ds-steps>

${fence('ds', '<ds-raft-cluster id="cluster" scenario="none" view="2d">Five servers.</ds-raft-cluster>')}

<div data-ds-for="cluster" data-ds-time="500ms" data-ds-do="crash leader">

The **leader** crashes, and its \`AppendEntries\` [heartbeats](#raft) stop.

</div>

<div data-ds-for="cluster" data-ds-time="900ms">

Another server takes over.

</div>

</ds-steps>`;

export const clauses = fence(
  'ds',
  `<ds-steps>
  <ds-raft-cluster id="vote" scenario="none" nodes="3" jitter="0" minimal>Three servers.</ds-raft-cluster>
  <p data-ds-for="vote" data-ds-time="60ms" data-ds-until="190ms" data-ds-pace="auto">
    <span data-ds-moment="60ms">Every server waits.</span>
    <span data-ds-moment="157ms">One asks for votes.</span>
  </p>
</ds-steps>`,
);

/** Pandoc would put a tag that it does not know into a paragraph. */
export const pandocSteps = markdownSteps.replace(/^<\/?ds-steps>$/gm, (tag) => fence('{=html}', tag));

export const flow = 'readers > cdn > api';

const flowchart = `flowchart LR
  guests --> lb{{HAProxy}}

  lb --> v[video]
  v <--> db[("Rooms<br>and rates")]`;

const shop = 'id="shop" until="10s" paused';
const chart = '<ds-chart for="shop" name="p99"></ds-chart>';

export const plainMermaid = fence('mermaid', 'flowchart LR\n  left --> alone');

export const markdown = (stepsSource = fence('ds', steps)) =>
  `${[
    '# Raft',
    fence('ds', story),
    stepsSource,
    '## Our system',
    fence('mermaid', `${flowchart}\n  %% ds ${shop}`),
    fence('ds', chart),
    fence('ds', flow),
    'The end.',
  ].join('\n\n')}\n\n`;

export const deck = [
  `## A failover\n\n${fence('ds', story)}`,
  `## Our system\n\n${fence('mermaid', `${flowchart}\n  %% ds ${shop}`)}`,
].join('\n\n---\n\n');

export const tags = [
  story,
  steps,
  `<ds-system ${shop}>\n<pre class="mermaid">\n${flowchart}\n</pre>\n</ds-system>\n${chart}`,
  `<ds-system flow="${flow}">Readers, a CDN and an API.</ds-system>`,
];

/** KSES takes some of these arrows for tags, and `wpautop` ends a paragraph at the blank line. */
export const sequence = `<ds-script>
<pre>
sequenceDiagram
  Shop<<->>Bank: "Hello" [video]

  alt total < 100
    Bank-->>Shop: Receipt
  else
    Bank--xShop: Refusal
  end
</pre>
<ds-sequence></ds-sequence>
</ds-script>`;

export const asShortcodes = (markup) =>
  markup
    .replace(/<(\/?ds-(?:[^>"]|"[^"]*")*)>/g, '[$1]')
    .replace('[ds-system', '[ds system')
    .replace('[/ds-system]', '[/ds]');
