import type { Order } from '../load/order.js';

const ORDER_ID = 'order-'.length;

/** Counts how often each order was handled, to detect lost and duplicated jobs. */
export class Tally {
  readonly #attempts: Uint8Array;
  total = 0;

  constructor(orders: number) {
    this.#attempts = new Uint8Array(orders);
  }

  /** Records an attempt and returns its number, starting at 1. */
  note(order: Order): number {
    const number = numberOf(order);
    if (!(number < this.#attempts.length)) throw new RangeError(`${order.orderId} was never enqueued.`);
    this.total++;
    return ++this.#attempts[number]!;
  }

  /** @throws Error naming the first order with an unexpected number of attempts */
  expect(attemptsOf: (number: number) => number): void {
    const wrong = this.#attempts.findIndex((attempts, number) => attempts !== attemptsOf(number));
    if (wrong === -1) return;
    throw new Error(`Order ${wrong} was handled ${this.#attempts[wrong]} times, not ${attemptsOf(wrong)}.`);
  }
}

export function numberOf({ orderId }: Order): number {
  return Number(orderId.slice(ORDER_ID));
}
