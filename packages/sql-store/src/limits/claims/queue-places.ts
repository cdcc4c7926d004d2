import { askLimiters, takePlaces } from '@holdfast/contract/internal';
import type { ScopeUse } from '../scope-use.js';

/** The scope of a queue or a group, then those of its limiters. Always the same array for one queue or group. */
export type Scopes = readonly ScopeUse[];

/** Keeps a queue's places in the lines of its limiters during one claim. */
export class QueuePlaces {
  /** Grows whenever the queue leaves a line, which may let another queue go. */
  linesLeft = 0;
  readonly #queue: string;
  readonly #namesKey: string | undefined;
  /** The cost of the job that the limiters have turned down. */
  readonly #waits = new Map<Scopes, number>();
  /** The scopes that have served the queue. Its turn lasts until they turn it down. */
  readonly #turns = new Map<Scopes, 'running' | 'over'>();

  constructor(queue: string, namesKey: string | undefined) {
    this.#queue = queue;
    this.#namesKey = namesKey;
  }

  isInLine(scopes: Scopes): boolean {
    return this.#waits.has(scopes);
  }

  /** Returns `undefined` if the limiters allow the job. Otherwise, the queue waits in line until the returned time. */
  ask(scopes: Scopes, cost: number, nowMs: number): number | undefined {
    const limiters = scopes.slice(1);
    const states = limiters.map((use) => use.limiterState(this.#queue, cost));
    const wait = askLimiters(states, this.#queue, nowMs);
    if (wait === undefined) return undefined;
    if (this.#turns.get(scopes) === 'running') {
      this.#endTurn(scopes);
      return this.ask(scopes, cost, nowMs);
    }
    const lines = limiters.map((use) => use.editLine());
    this.linesLeft += takePlaces(lines, wait, { queue: this.#queue, seenAtMs: nowMs, namesKey: this.#namesKey }).length;
    this.#waits.set(scopes, cost);
    return wait.retryAtMs;
  }

  /** Call when the queue takes a job. */
  serve(scopes: Scopes): void {
    this.#waits.delete(scopes);
    this.#turns.set(scopes, 'running');
  }

  /** Call when the claim finds no job that only these limiters stop. */
  giveUp(scopes: Scopes): void {
    this.#waits.delete(scopes);
    for (const use of scopes) if (use.giveUpPlace(this.#queue, this.#namesKey)) this.linesLeft++;
  }

  /** A queue that was served goes behind all queues that the claim has put in line. */
  endClaim(nowMs: number): void {
    for (const scopes of this.#turns.keys()) {
      this.#endTurn(scopes);
      const cost = this.#waits.get(scopes);
      if (cost !== undefined) this.ask(scopes, cost, nowMs);
    }
  }

  #endTurn(scopes: Scopes): void {
    this.#turns.set(scopes, 'over');
    for (const use of scopes) if (use.leave(this.#queue)) this.linesLeft++;
  }
}
