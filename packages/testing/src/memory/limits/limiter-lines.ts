import type { LimitScope } from '@holdfast/contract';
import {
  isFirstInLine,
  joinLine,
  LINE_PATIENCE_MS,
  type LinePlace,
  leaveLine,
  limitKey,
} from '@holdfast/contract/rules';

/** The queues that wait for each limiter scope. */
export class LimiterLines {
  readonly #lines = new Map<string, LinePlace[]>();

  /** The time at which the queue ahead of this one loses its place, or `wallMs` if none is ahead. */
  allowsAtMs(scope: LimitScope, queue: string, wallMs: number): number {
    const line = this.#lines.get(limitKey(scope)) ?? [];
    return isFirstInLine(line, queue, wallMs) ? wallMs : line[0]!.seenAtMs + LINE_PATIENCE_MS;
  }

  /** Puts the queue in the lines of the scopes. It keeps the places that it has. */
  join(queue: string, scopes: readonly LimitScope[], wallMs: number): void {
    for (const key of scopes.map(limitKey)) {
      const line = this.#lines.get(key) ?? [];
      joinLine(line, queue, wallMs);
      this.#lines.set(key, line);
    }
  }

  leave(queue: string, scopes: readonly LimitScope[]): void {
    for (const key of scopes.map(limitKey)) this.#leave(queue, key);
  }

  leaveAllExcept(queue: string, scopes: readonly LimitScope[]): void {
    const kept = new Set(scopes.map(limitKey));
    for (const key of this.#lines.keys()) if (!kept.has(key)) this.#leave(queue, key);
  }

  /** Renews the places of the queues, as if each had just been claimed from. */
  renew(queues: ReadonlySet<string>, wallMs: number): void {
    for (const place of [...this.#lines.values()].flat()) if (queues.has(place.queue)) place.seenAtMs = wallMs;
  }

  /** Repeats `step` until it no longer moves the lines, because each move may let another queue go. */
  untilSettled<Result>(step: () => Result): Result {
    const seen = new Set<string>();
    for (;;) {
      seen.add(this.#order());
      const result = step();
      if (seen.has(this.#order())) return result;
    }
  }

  #order(): string {
    return JSON.stringify([...this.#lines].map(([key, line]) => [key, ...line.map(({ queue }) => queue)]));
  }

  #leave(queue: string, key: string): void {
    const line = this.#lines.get(key) ?? [];
    leaveLine(line, queue);
    if (line.length === 0) this.#lines.delete(key);
  }
}
