export const variants = [
  'key=try',
  'key=none; loss=0.3',
  'scenario=outbox; keep-note=memory',
  'scenario=saga; on-failure=stop',
];
