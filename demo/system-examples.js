// Starter systems. Each note must match what the run shows.
export const examples = [
  { name: 'One line', text: 'readers > cdn > api > redis, postgres' },
  {
    name: 'Orders behind a queue',
    text: `shoppers > shop > redis, postgres
shop > orders > packing
<ds-node name="orders" kind="queue"></ds-node>
<ds-node name="packing" workers="2" time="100ms"></ds-node>
<ds-at time="5s" do="surge" factor="3"></ds-at>
<ds-note time="5s" until="12s">Three times as many orders arrive. They wait in the queue.</ds-note>
<ds-chart name="backlog.orders p99"></ds-chart>`,
  },
  {
    name: 'Mermaid flowchart',
    text: `flowchart LR
  users[Customers] --> lb{{HAProxy}}
  lb --> app1[App 1] & app2[App 2]
  subgraph eu [Europe]
    app1 & app2 --> db[(Orders)]
  end`,
  },
];
