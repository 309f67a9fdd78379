/** What a mark represents. Its colour token, body and name come from the table in `roles.ts`. */
export type Role =
  | 'leader'
  | 'follower'
  | 'candidate'
  | 'learner'
  | 'crashed'
  | 'frozen'
  | 'client'
  | 'server'
  | 'idle'
  | 'fail'
  | 'ok'
  | 'warn'
  | 'key'
  | 'text'
  | 'muted'
  | 'link'
  | 'owner-1'
  | 'owner-2'
  | 'owner-3'
  | 'owner-4'
  | 'owner-5'
  | 'owner-6'
  | 'owner-7'
  | 'owner-8'
  // Yellow. `warn` has brown lines on a light page.
  | 'pending'
  // A protocol's node in one of the author's colours, with a sign that goes with the colour.
  | `marked-${'gray' | 'green' | 'yellow' | 'red' | 'purple'}`
  // Replication. Both wear a crown. `acting-primary` is for models where several nodes may act as primary.
  | 'primary'
  | 'acting-primary'
  | 'replica'
  // Load balancing.
  | 'balancer'
  | 'backend'
  | 'draining'
  | 'down'
  | 'probe'
  // Service mesh. An `ejected` host is alive but gets no requests.
  | 'service'
  | 'sidecar'
  | 'control-plane'
  | 'ejected'
  // Parts of a `<ds-system>`. `external` is a third-party service.
  | 'cache'
  | 'database'
  | 'queue'
  | 'external'
  // Event streaming. Consumer groups differ by shape.
  | 'producer'
  | 'broker'
  | 'consumer-a'
  | 'consumer-b'
  | 'consumer-c'
  // Observability. `span` is also used for its trace.
  | 'collector'
  | 'log'
  | 'metric'
  | 'span'
  // Verdicts at the corners of the CAP triangle.
  | 'lamp-lit'
  | 'lamp-dark'
  | 'lamp-neutral'
  // The writer of a version. `ancestor` is common to both sides.
  | 'version-a'
  | 'version-b'
  | 'ancestor';
