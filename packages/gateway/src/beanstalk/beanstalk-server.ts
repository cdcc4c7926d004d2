import { createServer } from 'node:net';
import { endsWithin } from '@holdfast/core/internal';
import { BufferBudget } from '../buffer-budget.js';
import { clientNames } from '../client-names.js';
import type { GatewayParts, ProtocolServer } from '../protocol-server.js';
import { RunningRequests } from '../running-requests.js';
import type { BeanstalkParts } from './beanstalk-parts.js';
import { Connection } from './connection.js';
import { Jobs } from './jobs.js';
import { ReadyClaims } from './ready-claims.js';
import { Session } from './session.js';
import { Statistics } from './statistics.js';

/** At shutdown, the time for clients to settle their jobs, and then for the store to take back the rest. */
const DRAIN_MS = 3000;
const RELEASE_MS = 1500;
/** Workers may be silent indefinitely, so only TCP keep-alive detects those that have vanished. */
const SOCKET_OPTIONS = { allowHalfOpen: true, noDelay: true, keepAlive: true, keepAliveInitialDelay: 60_000 };

/** @throws InvalidArgumentError if the store has jobs whose ids are not numbered */
export async function createBeanstalkServer(gateway: GatewayParts): Promise<ProtocolServer> {
  const jobs = new Jobs(gateway);
  await jobs.learnTag();
  const parts: BeanstalkParts = {
    ...gateway,
    jobs,
    running: new RunningRequests(),
    nameOf: clientNames('beanstalk'),
    readyClaims: new ReadyClaims(gateway.claims),
    statistics: new Statistics(gateway),
    concurrency: new Map(),
  };
  const budget = new BufferBudget(parts.reportError);
  const connections = new Set<Connection>();
  const server = createServer(SOCKET_OPTIONS, (socket) => {
    const connection = new Connection(socket, new Session(parts, socket), budget);
    connections.add(connection);
    void connection.closed.then(() => connections.delete(connection));
  });
  async function close(): Promise<void> {
    const allClosed = Promise.all([...connections].map(({ closed }) => closed));
    for (const connection of connections) connection.drain();
    await endsWithin(parts.clock, DRAIN_MS, allClosed);
    for (const connection of connections) connection.destroy();
    await endsWithin(parts.clock, RELEASE_MS, allClosed);
  }
  return { server, close };
}
