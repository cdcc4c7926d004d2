import type { Server } from 'node:net';
import type { Clock, JobStore } from '@holdfast/contract';
import type { RemoteWorkers } from '@holdfast/core/internal';
import type { ClientClaims } from './queues/client-claims.js';
import type { GatewayQueues } from './queues/gateway-queues.js';

/** What both protocols are built on. */
export interface GatewayParts {
  readonly store: JobStore;
  readonly queues: GatewayQueues;
  readonly claims: ClientClaims;
  /** Settles jobs. Calling the store for that would bypass flows, schedules and the history. */
  readonly workers: RemoteWorkers;
  readonly clock: Clock;
  /** Logs a failure that the protocol cannot explain to its client. It is rate-limited. */
  reportError(error: unknown): void;
}

export interface ProtocolServer {
  /** Not yet listening. */
  readonly server: Server;
  /** Ends waiting claims, finishes the requests in progress and disconnects, within 5 seconds. Never rejects. */
  close(): Promise<void>;
}
