import { setTimeout as pause } from 'node:timers/promises';
import type { Order } from '../../load/order.js';
import { type ComparedQueue, expectCounts } from '../../peers/compared-queue.js';
import { Tally } from '../../peers/tally.js';
import { CONCURRENCY } from './apps/orders.js';

const ORDERS_MAX = 10_000_000;

/** A Nest processor stops only with its application, so between rounds its handlers wait at a gate. */
export class GatedWorker {
  onOrder: ((order: Order) => void) | undefined;
  readonly #queue: ComparedQueue;
  readonly #tally = new Tally(ORDERS_MAX);
  readonly #waiting: (() => void)[] = [];
  #allowed = 0;

  constructor(queue: ComparedQueue) {
    this.#queue = queue;
  }

  get handled(): number {
    return this.#tally.total;
  }

  /** Lets handlers run until `handled` reaches this total. The first call starts the worker. */
  allow(total: number, concurrency = CONCURRENCY): void {
    if (this.#allowed === 0) this.#queue.work(CONCURRENCY, (order) => this.#handle(order));
    this.#queue.setConcurrency!(concurrency);
    this.#allowed = total;
    for (const resume of this.#waiting.splice(0)) resume();
  }

  async until(total: number): Promise<void> {
    while (this.handled < total) await pause(2);
  }

  async settled(): Promise<void> {
    while ((await this.#queue.counts()).unfinished > 0) await pause(2);
  }

  /** @throws Error unless each order was handled once or, if the worker never started, is still stored */
  async verify(orders: number): Promise<void> {
    if (this.#allowed === 0) return expectCounts(this.#queue, orders);
    await this.settled();
    this.#tally.expect((number) => (number < orders ? 1 : 0));
    await expectCounts(this.#queue, 0);
  }

  async #handle(order: Order): Promise<void> {
    while (this.handled >= this.#allowed) await new Promise<void>((resume) => this.#waiting.push(resume));
    this.#tally.note(order);
    this.onOrder?.(order);
  }
}
