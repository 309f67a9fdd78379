/** The inspector for all modes. */
import { byKind } from './kinds.ts';
import * as peers from './peers.panels.ts';
import * as log from './replication.inspector.ts';

export const inspect = byKind(log.inspect, peers.inspect);
