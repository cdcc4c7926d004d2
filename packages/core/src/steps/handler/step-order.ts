import { afterMicrotasks } from '../../runtime/delays.js';

/**
 * Hands the outcomes of parallel steps to the handler one at a time, in the order in which they were recorded. A race
 * therefore has the same winner in every run. It waits only for steps that the handler has called.
 */
export class StepOrder {
  readonly #ended: { readonly position: number; deliver(): Promise<void> }[] = [];
  #reads = 0;
  #isDelivering = false;

  /** Delivers nothing until a step's record has been read, because that step may be the next. */
  whileReading<Result>(read: Promise<Result>): Promise<Result> {
    const end = (): void => {
      this.#reads--;
      if (this.#ended.length > 0) void this.#deliver();
    };
    this.#reads++;
    read.then(end, end);
    return read;
  }

  inTurn<Result>(position: number, outcome: () => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const index = this.#ended.findLastIndex((other) => other.position <= position) + 1;
      this.#ended.splice(index, 0, { position, deliver: () => outcome().then(resolve, reject) });
      void this.#deliver();
    });
  }

  async #deliver(): Promise<void> {
    if (this.#isDelivering) return;
    this.#isDelivering = true;
    await afterMicrotasks();
    while (this.#reads === 0 && this.#ended.length > 0) {
      await this.#ended.shift()?.deliver();
      // Lets the handler react, and call the steps that follow.
      await afterMicrotasks();
    }
    this.#isDelivering = false;
  }
}
