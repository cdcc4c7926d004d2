import { realTime } from '@holdfast/contract/internal';
import type { Port } from '../../protocol/port.js';

/**
 * Lets sockets be served between the turns of a thread's port. Node delivers up to a thousand port messages in a row,
 * so an application that keeps the engine busy would starve the other processes.
 */
export class YieldingPort implements Port {
  readonly #port: Port;
  readonly #mustYield: () => boolean;
  readonly #deferred: unknown[] = [];

  constructor(port: Port, mustYield: () => boolean) {
    this.#port = port;
    this.#mustYield = mustYield;
  }

  get hasUnread(): boolean {
    return this.#deferred.length > 0;
  }

  post(message: unknown, transfer?: readonly ArrayBuffer[]): void {
    this.#port.post(message, transfer);
  }

  listen(onMessage: (message: unknown) => void): void {
    let isDeliveryDue = false;
    const deliver = (): void => {
      if (this.#deferred.length > 0) onMessage(this.#deferred.shift());
      isDeliveryDue = this.#deferred.length > 0;
      if (isDeliveryDue) realTime.setImmediate(deliver);
    };
    this.#port.listen((message) => {
      if (!isDeliveryDue && !this.#mustYield()) return onMessage(message);
      this.#deferred.push(message);
      if (!isDeliveryDue) realTime.setImmediate(deliver);
      isDeliveryDue = true;
    });
  }

  /** While yielding, a turn takes only the messages that had arrived when it began. */
  receive(): unknown {
    return this.#deferred.length > 0 || this.#mustYield() ? this.#deferred.shift() : this.#port.receive();
  }

  close(): void {
    this.#port.close();
  }
}
