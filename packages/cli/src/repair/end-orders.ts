/**
 * Translates the `endedOrder` of completed, cancelled and dead jobs from the source to the new log. It is the location of the record that
 * ended a job plus its place there, and records move. So that each end has an order of its own, those of jobs whose ENQUEUE was retired
 * are written too: a reader passes over them, as it did in the source, and a later MOVE names their order.
 */
export class EndOrders {
  /** Both ascend, and belong together by index. */
  readonly #inSource: number[] = [];
  readonly #inTarget: number[] = [];
  readonly #named: ArrayLike<number>;

  /** @param named ascending: all that OrderSurvey has found */
  constructor(named: ArrayLike<number>) {
    this.#named = named;
  }

  written(inSource: number, inTarget: number): void {
    this.#inSource.push(inSource);
    this.#inTarget.push(inTarget);
  }

  /** Of an end that was read, or of a bound between ends. Ends whose records are lost share the order that follows the one before them. */
  translated(order: number): number {
    const upTo = countBelow(this.#inSource, order + 1);
    if (upTo === 0) return this.beforeLog(order);
    return this.#inTarget[upTo - 1]! + (this.#inSource[upTo - 1] === order ? 0 : 1);
  }

  /**
   * Of what came before all that is written: its place among the orders that the source names. That is below every location, also where
   * the segments of the new log have lower numbers than those of the source. 0, which is no order, stays.
   */
  beforeLog(order: number): number {
    return order === 0 ? 0 : countBelow(this.#named, order) + 1;
  }
}

function countBelow(ascending: ArrayLike<number>, bound: number): number {
  let below = 0;
  for (let above = ascending.length; below < above; ) {
    const middle = (below + above) >>> 1;
    if (ascending[middle]! < bound) below = middle + 1;
    else above = middle;
  }
  return below;
}
