import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { type OnApplicationShutdown } from '@nestjs/common';
import { LOOPBACK, portOf } from '../http/free-port.js';
import { type SeededRandom } from '../seeded-random.js';
import { type Answer, type Mood, nextAnswer } from './receiver-mode.js';

export interface ReceiverReport {
  readonly mood: Mood;
  /** Requests since startup, by response. */
  readonly answered: Readonly<Record<Answer, number>>;
}

/**
 * A stand-in for a third party's unreliable webhook endpoint, on its own port. It returns 200, 500 or 410 (Gone: do not
 * retry), or hangs.
 */
export class Receiver implements OnApplicationShutdown {
  readonly url: string;
  readonly #server: Server;
  readonly #random: SeededRandom;
  readonly #answered: Record<Answer, number> = { ok: 0, error: 0, hang: 0, gone: 0 };
  #mood: Mood = 'moody';

  private constructor(server: Server, random: SeededRandom) {
    this.#server = server;
    this.#random = random;
    this.url = `http://${LOOPBACK}:${portOf(server)}/hooks/orders`;
    server.on('request', (request: IncomingMessage, response: ServerResponse) => this.#answer(request, response));
  }

  /** Resolves once the server is listening. */
  static async start(random: SeededRandom): Promise<Receiver> {
    const server = createServer();
    server.listen(0, LOOPBACK);
    await once(server, 'listening');
    return new Receiver(server, random);
  }

  setMood(mood: Mood): void {
    this.#mood = mood;
  }

  report(): ReceiverReport {
    return { mood: this.#mood, answered: { ...this.#answered } };
  }

  async onApplicationShutdown(): Promise<void> {
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    // Hanging requests would otherwise keep the server open until their clients time out.
    this.#server.closeAllConnections();
    await closed;
  }

  #answer(request: IncomingMessage, response: ServerResponse): void {
    request.resume();
    const answer = nextAnswer(this.#mood, this.#random);
    this.#answered[answer] += 1;
    if (answer === 'hang') return;
    response.statusCode = STATUS[answer];
    response.setHeader('Content-Type', 'text/plain; charset=utf-8');
    response.end(WORDS[answer]);
  }
}

const STATUS: Readonly<Record<Exclude<Answer, 'hang'>, number>> = { ok: 200, error: 500, gone: 410 };
const WORDS: Readonly<Record<Exclude<Answer, 'hang'>, string>> = {
  ok: 'Thank you.\n',
  error: 'Database unavailable.\n',
  gone: 'This endpoint was removed.\n',
};
