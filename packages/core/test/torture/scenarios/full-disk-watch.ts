import type { HistoryEvent } from '../history/history-event.js';

/** Checks a store's behaviour while it reports a full disk. */
export class FullDiskWatch {
  readonly stats = { timesFull: 0, timesFailed: 0, rejectedAsFull: 0, settledWhileFull: 0 };
  readonly problems: string[] = [];
  #full = false;
  /** Enqueues that were called while the disk was full. */
  readonly #requested = new Set<number>();

  take(event: HistoryEvent): void {
    const { stats } = this;
    switch (event.event) {
      case 'health':
        this.#full = event.status === 'full';
        this.#requested.clear();
        if (this.#full) stats.timesFull++;
        if (event.status === 'failed') stats.timesFailed++;
        break;
      case 'enqueue':
        if (this.#full) this.#requested.add(event.call);
        break;
      case 'enqueued':
        if (this.#requested.has(event.call)) this.problems.push(`Call ${event.call} was stored on a full disk.`);
        break;
      case 'settled':
        if (this.#full) stats.settledWhileFull += event.results.filter((result) => result === 'ok').length;
        break;
      case 'failed':
        if (event.code === 'STORE_FULL') this.#rejected(event.call, event.outcome);
        break;
      case 'ended':
        this.#full = false;
        this.#requested.clear();
    }
  }

  #rejected(call: number, outcome: string): void {
    this.stats.rejectedAsFull++;
    if (outcome !== 'rejected')
      this.problems.push(`Call ${call} failed with STORE_FULL, but its outcome was ${outcome}.`);
  }
}
