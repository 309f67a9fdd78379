export const main = ['flow'];

export const examples = [
  {
    title: 'Describe your own system',
    attributes: 'flow="users &gt; api x3 &gt; redis, postgres"',
    text: 'An arrow is a call, `x3` gives a part three replicas, and a comma calls two parts in sequence.',
  },
  {
    title: 'Set the attributes of parts and links',
    attributes: 'flow="users &gt; api &gt; postgres" overrides="users.rate=50; api&gt;postgres.timeout=200ms"',
    text: '`overrides` does in one attribute what [`<ds-node>`](ds-node.md) and [`<ds-link>`](ds-link.md) children do.',
  },
];
