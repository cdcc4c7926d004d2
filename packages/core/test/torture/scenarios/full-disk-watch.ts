import type { HistoryEvent } from '../history/history-event.js';

/** Checks a store's behaviour while it reports a full disk. */
export class FullDiskWatch {
  readonly figures = { timesFull: 0, timesFailed: 0, refusedAsFull: 0, settledWhileFull: 0 };
  readonly problems: string[] = [];
  #full = false;
  /** Enqueues that were called while the disk was full. */
  readonly #asked = new Set<number>();

  take(event: HistoryEvent): void {
    const { figures } = this;
    switch (event.event) {
      case 'health':
        this.#full = event.status === 'full';
        this.#asked.clear();
        if (this.#full) figures.timesFull++;
        if (event.status === 'failed') figures.timesFailed++;
        break;
      case 'enqueue':
        if (this.#full) this.#asked.add(event.call);
        break;
      case 'enqueued':
        if (this.#asked.has(event.call)) this.problems.push(`Call ${event.call} was stored on a full disk.`);
        break;
      case 'settled':
        if (this.#full) figures.settledWhileFull += event.answers.filter((answer) => answer === 'ok').length;
        break;
      case 'failed':
        if (event.code === 'STORE_FULL') this.#refused(event.call, event.outcome);
        break;
      case 'ended':
        this.#full = false;
        this.#asked.clear();
    }
  }

  #refused(call: number, outcome: string): void {
    this.figures.refusedAsFull++;
    if (outcome !== 'rejected')
      this.problems.push(`Call ${call} failed with STORE_FULL, but its outcome was ${outcome}.`);
  }
}
