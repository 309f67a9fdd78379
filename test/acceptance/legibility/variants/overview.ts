export const variants = [
  'nodes=4',
  'nodes=12',
  'nodes=27',
  'nodes=65',
  'nodes=400; request-rate=1',
  'nodes=27; no-controls=',
  'nodes=4; shop=',
  'nodes=27; shop=; no-controls=',
  'nodes=65; shop=',
];
