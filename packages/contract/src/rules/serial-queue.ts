/** Runs asynchronous tasks one at a time, in order. A task that fails does not affect the next. */
export class SerialQueue {
  /** The end of the latest task of each key. */
  readonly #latest = new Map<string, Promise<void>>();

  /** Starts `work` immediately unless an earlier task with the same key is pending. */
  async take<Result>(work: () => Promise<Result>, key = ''): Promise<Result> {
    const earlier = this.#latest.get(key);
    const { promise: ended, resolve: end } = Promise.withResolvers<void>();
    this.#latest.set(key, ended);
    try {
      if (earlier !== undefined) await earlier;
      return await work();
    } finally {
      if (this.#latest.get(key) === ended) this.#latest.delete(key);
      end();
    }
  }
}
