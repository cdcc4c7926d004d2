import { once } from 'node:events';
import type { AddressInfo, Server } from 'node:net';
import { type Clock, InvalidArgumentError, type JobStore } from '@holdfast/contract';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { cachedRules, RemoteWorkers, systemClock, toJobError } from '@holdfast/core/internal';
import { createBeanstalkServer } from './beanstalk/beanstalk-server.js';
import { checkGatewayOptions, DEFAULT_HOST, type GatewayOptions } from './gateway-options.js';
import type { GatewayParts, ProtocolServer } from './protocol-server.js';
import { ClientClaims, type Handled } from './queues/client-claims.js';
import { GatewayQueues, type Registration } from './queues/gateway-queues.js';
import { createSqsServer } from './sqs/sqs-server.js';

const CONNECTIONS_MAX = 1000;
const LOG_PERIOD_MS = 10_000;
const LINES_PER_PERIOD = 10;

/** What the program that hosts a gateway provides. */
export interface GatewayHost {
  /** Closing the gateway does not close it. Errors go to the logger of its background tasks. */
  readonly store: JobStore;
  /** Called for every request. */
  readonly registrationOf?: (queue: string) => Registration | undefined;
  /** What the host's processors handle, whether or not they run. Called repeatedly, because modules can load later. */
  readonly processors?: () => readonly Handled[];
  /** Whether the gateway handles the ticks of schedules. Default: true. */
  readonly scheduler?: boolean;
  readonly clock?: Clock;
}

export interface Gateway {
  /** Such as `http://127.0.0.1:9324` and `127.0.0.1:11300`. */
  readonly addresses: { readonly sqs?: string; readonly beanstalk?: string };
  close(): Promise<void>;
}

/** @throws InvalidArgumentError if an option or the store is unsuitable, or a port cannot be opened */
export async function startGateway(options: GatewayOptions, gatewayHost: GatewayHost): Promise<Gateway> {
  checkGatewayOptions(options);
  const { sqs, beanstalk, host = DEFAULT_HOST } = options;
  const closing = new AbortController();
  const parts = createParts(options, gatewayHost, closing.signal);
  const protocols: ProtocolServer[] = [];
  const open = (protocol: ProtocolServer, option: string, port: number): Promise<string> => {
    protocols.push(protocol);
    return listen(protocol.server, option, { host, port }, parts);
  };
  let closed: Promise<void> | undefined;
  const close = (): Promise<void> => {
    closing.abort();
    for (const { server } of protocols) if (server.listening) server.close();
    closed ??= Promise.all(protocols.map((protocol) => protocol.close())).then(() => parts.workers.close());
    return closed;
  };
  try {
    const addresses = {
      ...(sqs && { sqs: `http://${await open(await createSqsServer(parts, sqs), 'sqs.port', sqs.port)}` }),
      ...(beanstalk && {
        beanstalk: await open(await createBeanstalkServer(parts), 'beanstalk.port', beanstalk.port),
      }),
    };
    return { addresses, close };
  } catch (error) {
    await close();
    throw error;
  }
}

export function describeAddresses({ sqs, beanstalk }: Gateway['addresses']): string {
  return [sqs && `SQS on ${sqs}`, beanstalk && `beanstalkd on ${beanstalk}`].filter(Boolean).join(' and ');
}

function createParts(options: GatewayOptions, host: GatewayHost, closing: AbortSignal): GatewayParts {
  const {
    store,
    registrationOf = () => undefined,
    processors = () => [],
    scheduler = true,
    clock = systemClock,
  } = host;
  checkStore(store);
  const reportError = errorLog(store, clock);
  const workers = new RemoteWorkers({ store, clock, scheduler, onError: reportError });
  const queues = new GatewayQueues(options.queues, registrationOf, cachedRules(store, clock, closing));
  const parts = { store, clock, workers, reportError, queues };
  return { ...parts, claims: new ClientClaims(parts, processors) };
}

function checkStore(store: JobStore): void {
  const { readOnly } = store.capabilities;
  if (readOnly) throw new InvalidArgumentError('store', `A gateway cannot use a read-only store. ${readOnly.because}`);
}

async function listen(
  server: Server,
  option: string,
  at: { host: string; port: number },
  { reportError }: GatewayParts,
): Promise<string> {
  server.maxConnections = CONNECTIONS_MAX;
  try {
    await once(server.listen({ ...at, backlog: CONNECTIONS_MAX }), 'listening');
  } catch (cause) {
    const message = `The gateway cannot listen (${toJobError(cause).message}). Check host and ${option}.`;
    throw Object.assign(new InvalidArgumentError(option, message), { cause });
  }
  const { address, family, port } = server.address() as AddressInfo;
  server.on('error', reportError);
  server.on('drop', () =>
    reportError(new Error(`Port ${port} has ${CONNECTIONS_MAX} connections, and rejects further ones.`)),
  );
  return `${family === 'IPv6' ? `[${address}]` : address}:${port}`;
}

/** Clients can cause errors at any rate, so only a few different ones are logged in each period. */
function errorLog(store: JobStore, clock: Clock): (error: unknown) => void {
  const logged = new Set<string>();
  return (error) => {
    const line = `Gateway: ${toJobError(error).message.replace(/\p{Cc}+/gu, ' ')}`;
    if (logged.size === LINES_PER_PERIOD || logged.has(line)) return;
    if (logged.add(line).size === 1) clock.setTimer(LOG_PERIOD_MS, () => logged.clear(), true);
    backgroundTasksOf(store).logger.error(line);
  };
}
