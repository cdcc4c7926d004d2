import type { LogRecord } from '@holdfast/core/log';
import { decodeMove, decodeRemembered, RECORD } from '@holdfast/core/records';
import { decoding } from './damaged-record.js';

/** First reading of what is left of a log: the orders of ends and of requests that compaction has written down. */
export class OrderSurvey {
  readonly #orders: number[] = [];

  record(record: LogRecord): void {
    decoding(
      () => this.#read(record),
      () => {},
    );
  }

  /** Ascending. */
  get orders(): Float64Array {
    return Float64Array.from(this.#orders).sort();
  }

  #read(record: LogRecord): void {
    if (record.kind === RECORD.move) this.#note(decodeMove(record).endedOrder);
    if (record.kind !== RECORD.remembered) return;
    for (const { order } of decodeRemembered(record, 0).requests) this.#note(order);
  }

  #note(order: number): void {
    if (order > 0) this.#orders.push(order);
  }
}
