import type { LogRecord } from '../../log/log-record.js';
import { descriptorOf } from '../../state/records/record-descriptors.js';
import { decoding } from './damaged-record.js';

/** Part of the first pass of a repair: collects the end orders and request orders that compaction stored. */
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
    for (const order of descriptorOf(record.kind)?.orders(record) ?? []) if (order > 0) this.#orders.push(order);
  }
}
