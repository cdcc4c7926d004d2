import type { LimitScope } from '@holdfast/contract';
import {
  type CheckedClaim,
  holdsPlace,
  isFirstInLine,
  joinLine,
  LINE_PATIENCE_MS,
  type LinePlace,
  leaveLine,
  limitKey,
  namesKeyOf,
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
  join(queue: string, scopes: readonly LimitScope[], wallMs: number, namesKey: string | undefined): void {
    for (const key of scopes.map(limitKey)) {
      const line = this.#lines.get(key) ?? [];
      joinLine(line, queue, wallMs, namesKey);
      this.#lines.set(key, line);
    }
  }

  leave(queue: string, scopes: readonly LimitScope[]): void {
    for (const key of scopes.map(limitKey)) this.#leave(queue, key);
  }

  /** Gives up only the places that claims with these names hold. */
  leaveAllExcept(queue: string, scopes: readonly LimitScope[], namesKey: string | undefined): void {
    const kept = new Set(scopes.map(limitKey));
    for (const [key, line] of this.#lines) {
      if (!kept.has(key) && holdsPlace(line, queue, namesKey)) this.#leave(queue, key);
    }
  }

  /** Renews the places that the claims hold, as if each had just been made. */
  renew(claims: readonly CheckedClaim[], wallMs: number): void {
    for (const place of [...this.#lines.values()].flat()) {
      const isHolder = ({ queues, names }: CheckedClaim) =>
        queues.includes(place.queue) && namesKeyOf(names) === place.namesKey;
      if (claims.some(isHolder)) place.seenAtMs = wallMs;
    }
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
