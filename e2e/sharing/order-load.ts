import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { eventually } from '../demo/eventually.js';

const CLIENTS = 4;
/** Leaves processor time for the processes that are starting. */
const PAUSE_MS = 10;
const REQUEST_MS_MAX = 10_000;
const PROGRESS_MS_MAX = 60_000;

/** A response with an error status, as opposed to a lost connection. */
export class ResponseError extends Error {}

/** Sends a request on its own connection, so that a cluster spreads the requests over its workers. */
export async function send<Body>(method: 'GET' | 'POST', url: string): Promise<Body> {
  const sent = request(url, { method, agent: false, signal: AbortSignal.timeout(REQUEST_MS_MAX) }).end();
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  const body = await text(response);
  if (Number(response.statusCode) >= 300) throw new ResponseError(`${url} returned ${response.statusCode}: ${body}`);
  return JSON.parse(body);
}

/** Places orders from several clients until it is stopped or the test ends. */
export class OrderLoad {
  readonly confirmed: string[] = [];
  readonly failures: unknown[] = [];
  /** The number of confirmed orders by the pid of the server. */
  readonly #served = new Map<number, number>();
  readonly #clients: Promise<void>[];
  #isStopped = false;

  constructor(url: string) {
    this.#clients = Array.from({ length: CLIENTS }, () => this.#order(url));
    onTestFinished(() => this.stop());
  }

  /** Waits until each of the processes has confirmed several more orders. */
  async servedBy(processes: readonly { readonly pid: number }[]): Promise<void> {
    const wanted = processes.map(({ pid }) => ({ pid, count: (this.#served.get(pid) ?? 0) + 20 }));
    await eventually('every process confirms orders', PROGRESS_MS_MAX, async () =>
      wanted.every(({ pid, count }) => (this.#served.get(pid) ?? 0) >= count) ? true : undefined,
    );
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#clients);
  }

  async #order(url: string): Promise<void> {
    while (!this.#isStopped) {
      const order = randomUUID();
      try {
        const { pid } = await send<{ pid: number }>('POST', `${url}/orders/${order}`);
        this.confirmed.push(order);
        this.#served.set(pid, (this.#served.get(pid) ?? 0) + 1);
      } catch (error) {
        this.failures.push(error);
      }
      await pause(PAUSE_MS);
    }
  }
}
