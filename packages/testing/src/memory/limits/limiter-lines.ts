import type { LimitScope } from '@holdfast/contract';
import {
  type CheckedClaim,
  dropLapsedPlaces,
  holdsPlace,
  type LimiterWait,
  type LinePlace,
  leaveLine,
  limitKey,
  namesKeyOf,
  takePlaces,
} from '@holdfast/contract/rules';

/** The queues that wait for each limiter scope. */
export class LimiterLines {
  readonly #lines = new Map<string, LinePlace[]>();

  /** The line as a claim on the queue finds it. */
  current(scope: LimitScope, queue: string, wallMs: number): readonly LinePlace[] {
    const line = this.#lines.get(limitKey(scope)) ?? [];
    dropLapsedPlaces(line, queue, wallMs);
    return line;
  }

  /** @param scopes The limiters that were asked. */
  join(scopes: readonly LimitScope[], wait: LimiterWait, place: LinePlace): void {
    const keys = scopes.map(limitKey);
    const lines = keys.map((key) => this.#lines.get(key) ?? []);
    takePlaces(lines, wait, place);
    for (const [index, key] of keys.entries()) this.#store(key, lines[index]!);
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
      const isHolder = ({ queues, names, exceptNames }: CheckedClaim) =>
        queues.includes(place.queue) && namesKeyOf(names, exceptNames) === place.namesKey;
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
    const describe = ({ queue, reservedFromMs }: LinePlace) => [queue, reservedFromMs !== undefined];
    return JSON.stringify([...this.#lines].map(([key, line]) => [key, ...line.map(describe)]));
  }

  #leave(queue: string, key: string): void {
    const line = this.#lines.get(key) ?? [];
    leaveLine(line, queue);
    this.#store(key, line);
  }

  #store(key: string, line: LinePlace[]): void {
    if (line.length === 0) this.#lines.delete(key);
    else this.#lines.set(key, line);
  }
}
