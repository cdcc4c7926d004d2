import { timed } from '../../runner/rounds.js';

const TREES_IN_FLIGHT = 100;

/** Times trees from the first enqueue until the last root has reported the sum of its leaves, each of which is 1. */
export class TreeRun {
  readonly #trees: number;
  readonly #leaves: number;
  readonly #finished: Promise<void>;
  #finish = () => {};
  #roots = 0;
  #wrongSums = 0;

  constructor(trees: number, leaves: number) {
    this.#trees = trees;
    this.#leaves = leaves;
    this.#finished = new Promise((resolve) => {
      this.#finish = resolve;
    });
  }

  onRoot(results: readonly unknown[]): void {
    if (results.reduce<number>((sum, result) => sum + Number(result), 0) !== this.#leaves) this.#wrongSums++;
    if (++this.#roots === this.#trees) this.#finish();
  }

  /** @throws Error if a root did not receive the results of all its leaves */
  async time(enqueueTree: () => Promise<unknown>): Promise<number> {
    let started = 0;
    const produce = async () => {
      while (started++ < this.#trees) await enqueueTree();
    };
    const ms = await timed(() => Promise.all([this.#finished, ...Array.from({ length: TREES_IN_FLIGHT }, produce)]));
    if (this.#wrongSums > 0) throw new Error(`${this.#wrongSums} of ${this.#trees} roots received wrong results.`);
    return ms;
  }
}
