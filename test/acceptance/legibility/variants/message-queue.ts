const log = 'partitions=1; brokers=1';

export const variants = [
  `${log}; groups=A:1@earliest`,
  `${log}; groups=A:1,B:1@earliest; producers=1; process-time=200`,
  `${log}; groups=A:1; producers=1; scenario=at-most-once-loss`,
  `${log}; groups=A:1; scenario=at-least-once-duplicate`,
  `${log}; groups=A:1; delivery=exactly-once; produce-rate=1`,
  'partitions=1; groups=A:1; scenario=exactly-once',
  log,
  `${log}; mode=queue; groups=A:1; producers=1`,
  'mode=queue',
  'partitions=1; brokers=5; replication-factor=5; groups=A:1; scenario=broker-failure',
  'partitions=2; brokers=2; groups=A:2,B:1',
  'partitions=3; brokers=1',
  'partitions=6',
  'partitions=12; groups=A:2',
  'partitions=40',
];
