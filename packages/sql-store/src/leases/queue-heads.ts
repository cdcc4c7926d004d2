import { SerialQueue } from '@holdfast/contract/internal';
import type { QueueHeadRow } from '../rows/queue-rows.js';
import type { QueueChanges } from './queue-changes.js';

/** Reading all heads takes at most 1/10 of the time, unless claims demand it. */
const FULL_READ_PAUSE_FACTOR = 10;

export interface QueueHeadsOptions {
  /** The number of queues that the claims name. */
  readonly queues: number;
  /** Returns the ids of those that exist. */
  readonly queueIds: () => Promise<readonly number[]>;
  /** Whether a queue that was missing from `queueIds` may be one of them. */
  readonly mayInclude: (queueId: number) => boolean;
  readonly readHeads: (queueIds: readonly number[]) => Promise<readonly QueueHeadRow[]>;
  readonly changes: QueueChanges;
  readonly nowMs: () => number;
}

/** Claims jobs from the queues. No job of another queue sorts before `next`. */
type Take<Row> = (queueIds: readonly number[], next: QueueHeadRow | undefined) => Promise<readonly Row[]>;

/**
 * Narrows a claim on many queues to the few that hold its jobs. The first `limit` jobs are always in the `limit` queues
 * with the earliest heads, where a queue's head is its next claimable job.
 *
 * The heads are cached. Taking jobs only moves a head back, so a cached head is a lower bound, and is read again before
 * it is used. Adding jobs can move a head forward, so the queues in `changes` are read again too. Jobs that another
 * process adds without a notification are found by the next full read.
 */
export class QueueHeads {
  readonly #options: QueueHeadsOptions;
  /** Concurrent claims would choose the same queues. */
  readonly #claims = new SerialQueue();
  #ids: ReadonlySet<number> = new Set();
  /** In claim order. */
  #heads: QueueHeadRow[] = [];
  /** The position in `changes` up to which the heads are current. */
  #position = 0;
  #fullReadAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: QueueHeadsOptions) {
    this.#options = options;
  }

  /**
   * @param isPolled whether the claim is repeated if it finds nothing. If not, only a full read can prove that.
   */
  claim<Row>(limit: number, isPolled: boolean, take: Take<Row>): Promise<readonly Row[]> {
    return this.#claims.take(async () => {
      if (await this.#readChanged()) {
        const rows = await this.#takeFirst(limit, take);
        if (rows.length > 0 || isPolled) return rows;
      }
      await this.#readAll();
      return this.#takeFirst(limit, take);
    });
  }

  /** Widens the choice for as long as its jobs are locked by concurrent claims, or held back by limits. */
  async #takeFirst<Row>(limit: number, take: Take<Row>) {
    for (let count = limit; ; count *= 2) {
      const ids = await this.#first(count);
      const rows = ids.length === 0 ? [] : await take(ids, this.#heads[count]);
      if (rows.length > 0 || ids.length < count) return rows;
    }
  }

  /** Returns the queues with the earliest heads, after reading each of those heads again. */
  async #first(count: number): Promise<number[]> {
    const fresh = new Set<number>();
    const leading = (most: number) => this.#heads.slice(0, most).map(({ queue_id }) => queue_id);
    // The previous claim has usually moved the first `count` heads.
    for (let window = 2 * count; leading(count).some((id) => !fresh.has(id)); window *= 2) {
      const stale = leading(window).filter((id) => !fresh.has(id));
      await this.#read(stale);
      for (const id of stale) fresh.add(id);
    }
    return leading(count);
  }

  /** @returns false if a full read is needed instead */
  async #readChanged(): Promise<boolean> {
    const { changes, queues, mayInclude, nowMs } = this.#options;
    const { end } = changes;
    const changed = changes.since(this.#position);
    if (changed === undefined || nowMs() >= this.#fullReadAtMs) return false;
    if (this.#ids.size < queues && changed.some((id) => !this.#ids.has(id) && mayInclude(id))) return false;
    await this.#read([...new Set(changed)].filter((id) => this.#ids.has(id)));
    this.#position = end;
    return true;
  }

  async #readAll(): Promise<void> {
    const { changes, queueIds, readHeads, nowMs } = this.#options;
    const [{ end }, startedAtMs] = [changes, nowMs()];
    const ids = await queueIds();
    this.#heads = ids.length === 0 ? [] : (await readHeads(ids)).toSorted(inClaimOrder);
    this.#ids = new Set(ids);
    this.#position = end;
    this.#fullReadAtMs = startedAtMs + FULL_READ_PAUSE_FACTOR * (nowMs() - startedAtMs);
  }

  async #read(queueIds: readonly number[]): Promise<void> {
    if (queueIds.length === 0) return;
    const heads = await this.#options.readHeads(queueIds);
    const read = new Set(queueIds);
    this.#heads = this.#heads.filter(({ queue_id }) => !read.has(queue_id)).concat(heads);
    this.#heads.sort(inClaimOrder);
  }
}

/** Compares jobs by the order in which they are claimed. */
export function inClaimOrder(one: QueueHeadRow, other: QueueHeadRow): number {
  return one.priority - other.priority || one.rank_ms - other.rank_ms || one.number - other.number;
}
