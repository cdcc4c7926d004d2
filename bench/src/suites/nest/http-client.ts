import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { makeOrder } from '../../load/order.js';

/*
 * A process that posts orders over keep-alive connections. It uses plain sockets, because `node:http` would take a
 * large share of the cores that the application runs on.
 */

export interface LoadRequest {
  readonly port: number;
  readonly path: string;
  /** The number of the first order. */
  readonly first: number;
  readonly forMs?: number;
  readonly ordersMax?: number;
}

export interface LoadReply {
  /** The number of distinct orders. */
  readonly orders: number;
  readonly lastJobId: string;
}

interface Connection {
  readonly socket: Socket;
  readonly chunks: AsyncIterator<string>;
}

const CONNECTIONS = 100;
/** One order in this many is posted twice, as by a client that retries. */
const REPEAT_EVERY = 100;

let orders = 0;
let lastJobId = '';
/** Opened in the warm-up, so that connecting is not timed. */
let connections: Connection[] | undefined;

process.on('disconnect', () => process.exit(1));
process.on('message', async (request: LoadRequest) => {
  const { forMs = Number.POSITIVE_INFINITY, ordersMax = Number.POSITIVE_INFINITY } = request;
  orders = 0;
  connections ??= await Promise.all(Array.from({ length: CONNECTIONS }, () => open(request.port)));
  const endMs = performance.now() + forMs;
  const isOver = () => orders >= ordersMax || performance.now() >= endMs;
  await Promise.all(connections.map((connection) => postOrders(connection, request, isOver)));
  process.send?.({ orders, lastJobId } satisfies LoadReply);
});

async function open(port: number): Promise<Connection> {
  const socket = connect({ port, host: '127.0.0.1', noDelay: true }).setEncoding('latin1');
  await once(socket, 'connect');
  return { socket, chunks: socket[Symbol.asyncIterator]() };
}

async function postOrders(
  { socket, chunks }: Connection,
  { path, first }: LoadRequest,
  isOver: () => boolean,
): Promise<void> {
  const post = (number: number) => {
    const body = JSON.stringify(makeOrder(first + number));
    const headers = `Host: localhost\r\nContent-Type: application/json\r\nContent-Length: ${body.length}`;
    socket.write(`POST ${path} HTTP/1.1\r\n${headers}\r\n\r\n${body}`);
    return readJobId(chunks);
  };
  while (!isOver()) {
    const number = orders++;
    const jobId = await post(number);
    if (number === orders - 1) lastJobId = jobId;
    if (number % REPEAT_EVERY === 0 && (await post(number)) !== jobId) {
      throw new Error(`Repeating order ${first + number} returned another job than ${jobId}.`);
    }
  }
}

/** Reads one response, whose body is a flat JSON object. */
async function readJobId(chunks: AsyncIterator<string>): Promise<string> {
  let response = '';
  while (!response.endsWith('}')) {
    const chunk = await chunks.next();
    if (chunk.done) throw new Error('The application closed the connection.');
    response += chunk.value;
  }
  if (!response.startsWith('HTTP/1.1 201')) throw new Error(`The application rejected an order: ${response}`);
  return JSON.parse(response.slice(response.indexOf('\r\n\r\n'))).jobId;
}
