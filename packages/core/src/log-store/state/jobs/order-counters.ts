/**
 * Assigns each finished job an end order that is the same in every replay: the location of the record that finished it,
 * plus its index in that record. Every item is longer than one byte, so orders also increase across records.
 */
export class EndOrder {
  #location = 0;
  #items = 0;

  /** Must be called for every item of a record in order, including items for unknown jobs. */
  next(location: number): number {
    if (location !== this.#location) this.#items = 0;
    this.#location = location;
    return location + this.#items++;
  }
}

/** Assigns rank times, so that jobs without a delay rank in arrival order even if the wall clock is set back. */
export class RankOrder {
  #floorMs = 0;
  #leadMs = 0;

  next(atMs: number): number {
    this.raise(atMs);
    this.noteLead(this.#floorMs - atMs);
    return this.#floorMs;
  }

  /** The most by which any job's rank is later than its start time, that is, how far the clock was set back. */
  get leadMs(): number {
    return this.#leadMs;
  }

  noteLead(leadMs: number): void {
    if (leadMs > this.#leadMs) this.#leadMs = leadMs;
  }

  /** No future job without a delay will rank before this time. */
  get floorMs(): number {
    return this.#floorMs;
  }

  raise(floorMs: number): void {
    if (floorMs > this.#floorMs) this.#floorMs = floorMs;
  }
}

/** Checks that lease tokens always increase, including those of jobs that are no longer known. */
export class TokenOrder {
  #last = 0;

  isNew(token: number): boolean {
    return token > this.#last;
  }

  raise(token: number): void {
    if (token > this.#last) this.#last = token;
  }
}
