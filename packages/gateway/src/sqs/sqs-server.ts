import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { describedValue, STORE_LIMITS } from '@holdfast/contract/internal';
import { endsWithin } from '@holdfast/core/internal';
import { SMALL_BYTES } from '../buffer-budget.js';
import type { SqsOptions } from '../gateway-options.js';
import { nextTurn } from '../next-turn.js';
import type { GatewayParts, ProtocolServer } from '../protocol-server.js';
import { RunningRequests } from '../running-requests.js';
import { type Action, createActions } from './actions.js';
import { Access } from './http/access.js';
import { type Connection, Connections } from './http/connections.js';
import { parseInput } from './input.js';
import { QueueRegistry } from './queues/queue-registry.js';
import { SqsError, toSqsError } from './sqs-error.js';

/** JSON can escape each byte of a body as six, and attributes need space too. */
const SEND_BYTES_MAX = 7 * STORE_LIMITS.payloadBytesMax;
const CLOSE_MS = 4000;
/** Longer than SDKs and proxies keep an idle connection, so that it is not closed as they reuse it. */
const IDLE_MS = 75_000;
const TIMEOUTS = {
  headersTimeout: 10_000,
  requestTimeout: 60_000,
  keepAliveTimeout: IDLE_MS,
  connectionsCheckingInterval: 1000,
};

interface Reply {
  readonly status: number;
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>>;
}

const QUERY_PROTOCOL_REPLY: Reply = {
  status: 400,
  headers: { 'content-type': 'text/xml' },
  body:
    '<?xml version="1.0"?><ErrorResponse><Error><Type>Sender</Type>' +
    '<Code>AWS.SimpleQueueService.UnsupportedOperation</Code>' +
    '<Message>Holdfast supports only the JSON protocol of SQS. Upgrade your AWS SDK.</Message>' +
    '</Error></ErrorResponse>',
};

export async function createSqsServer(parts: GatewayParts, options: SqsOptions): Promise<ProtocolServer> {
  return new SqsServer(parts, options);
}

class SqsServer implements ProtocolServer {
  readonly server: Server = createServer(TIMEOUTS).setTimeout(IDLE_MS);
  readonly #parts: GatewayParts;
  readonly #access: Access;
  readonly #connections: Connections;
  readonly #registry: QueueRegistry;
  readonly #actions: ReadonlyMap<string, Action>;
  readonly #running = new RunningRequests();

  constructor(parts: GatewayParts, { credentials }: SqsOptions) {
    this.#parts = parts;
    this.#access = new Access(credentials, parts.clock);
    this.#connections = new Connections(this.server, parts);
    this.#registry = new QueueRegistry(parts);
    this.#registry.warnOfDefaultVisibility().catch(parts.reportError);
    this.#actions = createActions(parts, this.#registry);
    this.server.on('request', (request, response) => this.#serve(request, response).catch(parts.reportError));
    // `Server.close` calls this, and would cut off responses that are still being sent. `drain` lets them finish.
    this.server.closeIdleConnections = () => {};
  }

  async close(): Promise<void> {
    await endsWithin(this.#parts.clock, CLOSE_MS, this.#connections.drain());
    this.server.closeAllConnections();
    this.#registry.close();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const connection = this.#connections.begin(request.socket);
    if (connection === undefined) return;
    const { status, body, headers } = await this.#run(request, connection).catch((error) => this.#errorReply(error));
    const { socket, abort } = connection;
    const bytes = Buffer.byteLength(body);
    connection.isBusy = false;
    if (abort.signal.aborted) response.shouldKeepAlive = false;
    response.writeHead(status, {
      'content-type': 'application/x-amz-json-1.0',
      'content-length': bytes,
      'x-amzn-requestid': randomUUID(),
      ...headers,
    });
    this.#connections.budget.set(socket, bytes);
    // A socket would hold both a string and its encoded copy.
    response.end(bytes > SMALL_BYTES ? Buffer.from(body) : body, () => this.#connections.budget.set(socket, 0));
  }

  async #run(request: IncomingMessage, connection: Connection): Promise<Reply> {
    const { 'x-amz-target': target, origin } = request.headers;
    if (target === undefined && origin === undefined) return QUERY_PROTOCOL_REPLY;
    const checkBody = this.#access.checkHeaders(request);
    const isSend = String(target).startsWith('AmazonSQS.SendMessage');
    const body = await this.#connections.readBody(request, isSend ? SEND_BYTES_MAX : SMALL_BYTES);
    checkBody?.(body);
    const action = this.#actions.get(String(target));
    if (action === undefined || request.method !== 'POST') {
      throw new SqsError(
        'UnsupportedOperation',
        `Holdfast does not support ${request.method} ${describedValue(target)}.`,
      );
    }
    const client = this.#connections.clientOf(connection, request);
    const output = await this.#running.run(body.length, () => nextTurn().then(() => action(parseInput(body), client)));
    if (output !== undefined) return { status: 200, body: JSON.stringify(output) };
    throw new SqsError('ServiceUnavailable', 'Too many requests are waiting for the store. Try again later.');
  }

  #errorReply(error: unknown): Reply {
    const { status, type, code, message, isSenderFault } = toSqsError(error, this.#parts.reportError);
    const headers = { 'x-amzn-query-error': `${code};${isSenderFault ? 'Sender' : 'Receiver'}` };
    return { status, headers, body: JSON.stringify({ __type: `com.amazonaws.sqs#${type}`, message }) };
  }
}
