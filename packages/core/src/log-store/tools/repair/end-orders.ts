/**
 * Translates end orders (see EndOrder in core) from the source log to the new log, where records have new locations.
 * Repair also writes the end records of jobs whose ENQUEUE was retired, so that every end keeps a distinct order.
 * Replay skips those records, but a later MOVE refers to their order.
 */
export class EndOrders {
  /** Parallel arrays, both ascending. */
  readonly #inSource: number[] = [];
  readonly #inTarget: number[] = [];
  readonly #named: ArrayLike<number>;

  /** @param named all orders that OrderSurvey found, ascending */
  constructor(named: ArrayLike<number>) {
    this.#named = named;
  }

  written(inSource: number, inTarget: number): void {
    this.#inSource.push(inSource);
    this.#inTarget.push(inTarget);
  }

  /**
   * Translates an end order or a retention bound. Ends whose records were lost share the order after the preceding end.
   */
  translated(order: number): number {
    const upTo = countBelow(this.#inSource, order + 1);
    if (upTo === 0) return this.beforeLog(order);
    return this.#inTarget[upTo - 1]! + (this.#inSource[upTo - 1] === order ? 0 : 1);
  }

  /**
   * Translates an order that precedes all written records to its rank among the surveyed orders. That rank is below
   * every location, even if the new log has lower segment numbers than the source. 0 means no order and stays 0.
   */
  beforeLog(order: number): number {
    return order === 0 ? 0 : countBelow(this.#named, order) + 1;
  }
}

function countBelow(ascending: ArrayLike<number>, bound: number): number {
  let below = 0;
  for (let above = ascending.length; below < above;) {
    const middle = (below + above) >>> 1;
    if (ascending[middle]! < bound) below = middle + 1;
    else above = middle;
  }
  return below;
}
