/**
 * Translates the `endedOrder` of completed, cancelled and dead jobs from the source to the new log. It is the location of the record that
 * ended a job plus its place there, and records move. So that each end has an order of its own, those of jobs whose ENQUEUE was retired
 * are written too: a reader passes over them, as it did in the source, and a later MOVE names their order.
 */
export class EndOrders {
  /** Both ascend, and belong together by index. */
  readonly #inSource: number[] = [];
  readonly #inTarget: number[] = [];

  written(inSource: number, inTarget: number): void {
    this.#inSource.push(inSource);
    this.#inTarget.push(inTarget);
  }

  /**
   * Of an end that was read, or of a bound between ends. What lies before all that were written stays as it is, since the new log begins
   * behind the source. Ends whose records are lost share the order that follows the one before them.
   */
  translated(order: number): number {
    let upTo = 0;
    for (let above = this.#inSource.length; upTo < above; ) {
      const middle = (upTo + above) >>> 1;
      if (this.#inSource[middle]! <= order) upTo = middle + 1;
      else above = middle;
    }
    if (upTo === 0) return order;
    return this.#inTarget[upTo - 1]! + (this.#inSource[upTo - 1] === order ? 0 : 1);
  }
}
