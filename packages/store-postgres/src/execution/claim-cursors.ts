/** A position in the claim order. */
export interface ClaimPosition {
  readonly priority: number;
  readonly rank_ms: number;
  readonly number: number;
}

/** Sorts before every job. */
const START: ClaimPosition = { priority: -1, rank_ms: Number.MIN_SAFE_INTEGER, number: 0 };

/** Skipping fewer dead tuples than this has no noticeable cost. */
const DEAD_TUPLES_MAX = 20_000;
/** A claim on many queues names a different few each time, so the keys are unbounded. */
const CURSORS_MAX = 1000;
const COUNT_AGAIN_MS = 5000;
/** Scans from the start may use at most 1/20 of the time. */
const SCAN_PAUSE_FACTOR = 20;

interface Known {
  readonly position: ClaimPosition;
  /** When the last scan from the start ended, and how long it took. */
  readonly atMs: number;
  readonly tookMs: number;
}

export interface ClaimCursorsOptions {
  /** Counts the dead tuples in the `ready` table. */
  readonly countDeadTuples: () => Promise<number>;
  readonly nowMs: () => number;
}

/**
 * Chooses where a claim starts its index scan. Claimed jobs leave dead entries at the head of the index, and vacuum
 * cannot remove them while an older transaction is open, so every claim would have to skip them all. While there are
 * many, a claim starts at the previous claim's first job. Jobs that sort before that position are found by a scan from
 * the start, which runs periodically and whenever a claim finds too few jobs.
 */
export class ClaimCursors {
  readonly #options: ClaimCursorsOptions;
  readonly #known = new Map<string, Known>();
  #isBloated = false;
  #countAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: ClaimCursorsOptions) {
    this.#options = options;
  }

  /** Whether dead rows are slowing down claims. While they are not, `take` runs exactly one query. */
  get isBloated(): boolean {
    return this.#isBloated;
  }

  /**
   * @param key identifies the claim's queues and names
   * @param take claims jobs from a position onwards
   */
  async take<Row extends ClaimPosition>(
    key: string,
    limit: number,
    take: (from: ClaimPosition) => Promise<Row[]>,
  ): Promise<Row[]> {
    const rows = await this.#take(key, limit, take);
    if (rows.length > 0) this.#countSoon();
    return rows;
  }

  async #take<Row extends ClaimPosition>(
    key: string,
    limit: number,
    take: (from: ClaimPosition) => Promise<Row[]>,
  ): Promise<Row[]> {
    const known = this.#known.get(key);
    const nowMs = this.#options.nowMs();
    if (!this.#isBloated || known === undefined || nowMs >= known.atMs + SCAN_PAUSE_FACTOR * known.tookMs) {
      return this.#fromStart(key, take);
    }
    const rows = await take(known.position);
    if (rows.length === 0) return this.#fromStart(key, take);
    if (rows.length < limit) this.#known.delete(key);
    else this.#known.set(key, { ...known, position: positionOf(rows[0]!) });
    return rows;
  }

  async #fromStart<Row extends ClaimPosition>(
    key: string,
    take: (from: ClaimPosition) => Promise<Row[]>,
  ): Promise<Row[]> {
    const startedAtMs = this.#options.nowMs();
    const rows = await take(START);
    const atMs = this.#options.nowMs();
    this.#known.delete(key);
    const [first] = rows;
    if (this.#isBloated && first !== undefined) {
      if (this.#known.size >= CURSORS_MAX) this.#known.clear();
      this.#known.set(key, { position: positionOf(first), atMs, tookMs: atMs - startedAtMs });
    }
    return rows;
  }

  /** Refreshes the dead tuple count in the background. Only claims that found jobs trigger it. */
  #countSoon(): void {
    const nowMs = this.#options.nowMs();
    if (nowMs < this.#countAtMs + COUNT_AGAIN_MS) return;
    this.#countAtMs = nowMs;
    this.#options.countDeadTuples().then(
      (gone) => {
        this.#isBloated = gone > DEAD_TUPLES_MAX;
        if (!this.#isBloated) this.#known.clear();
      },
      () => {},
    );
  }
}

function positionOf({ priority, rank_ms, number }: ClaimPosition): ClaimPosition {
  return { priority, rank_ms, number };
}
