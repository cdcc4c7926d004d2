import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { type SeededRandom } from '@holdfast/testing';
import { type OnApplicationShutdown } from '@nestjs/common';
import { LOOPBACK, portOf } from '../http/free-port.js';
import { nextResponse, type ReceiverMode, type ResponseKind } from './receiver-mode.js';

export interface ReceiverReport {
  readonly mode: ReceiverMode;
  /** Requests since startup, by response. */
  readonly responses: Readonly<Record<ResponseKind, number>>;
}

/**
 * A stand-in for the warehouses' unreliable webhook endpoints, on its own port. It returns 200, 500, 410 (Gone: do not
 * retry) or 429 (Too Many Requests), or hangs.
 */
export class Receiver implements OnApplicationShutdown {
  readonly url: string;
  /** Stands in for a chat service, and accepts every message. */
  readonly alertsUrl: string;
  readonly #server: Server;
  readonly #random: SeededRandom;
  readonly #counts: Record<ResponseKind, number> = { ok: 0, error: 0, hang: 0, gone: 0, busy: 0 };
  #mode: ReceiverMode = 'flaky';

  private constructor(server: Server, random: SeededRandom) {
    this.#server = server;
    this.#random = random;
    this.url = `http://${LOOPBACK}:${portOf(server)}/hooks/orders`;
    this.alertsUrl = new URL('/alerts', this.url).href;
    server.on('request', (request: IncomingMessage, response: ServerResponse) => this.#respond(request, response));
  }

  /** Resolves once the server is listening. */
  static async start(random: SeededRandom): Promise<Receiver> {
    const server = createServer();
    server.listen(0, LOOPBACK);
    await once(server, 'listening');
    return new Receiver(server, random);
  }

  setMode(mode: ReceiverMode): void {
    this.#mode = mode;
  }

  report(): ReceiverReport {
    return { mode: this.#mode, responses: { ...this.#counts } };
  }

  async onApplicationShutdown(): Promise<void> {
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    // Hanging requests would otherwise keep the server open until their clients time out.
    this.#server.closeAllConnections();
    await closed;
  }

  #respond(request: IncomingMessage, response: ServerResponse): void {
    request.resume();
    if (request.url === '/alerts') {
      response.end();
      return;
    }
    const kind = nextResponse(this.#mode, this.#random);
    this.#counts[kind] += 1;
    if (kind === 'hang') return;
    response.statusCode = STATUS[kind];
    response.setHeader('Content-Type', 'text/plain; charset=utf-8');
    if (kind === 'busy') response.setHeader('Retry-After', RETRY_AFTER_SECONDS);
    response.end(BODIES[kind]);
  }
}

const RETRY_AFTER_SECONDS = 3;
const STATUS: Readonly<Record<Exclude<ResponseKind, 'hang'>, number>> = { ok: 200, error: 500, gone: 410, busy: 429 };
const BODIES: Readonly<Record<Exclude<ResponseKind, 'hang'>, string>> = {
  ok: 'Thank you.\n',
  error: 'Database unavailable.\n',
  gone: 'This endpoint was removed.\n',
  busy: 'Too many requests.\n',
};
