import { type Enqueued, RequestMismatchError } from '@holdfast/contract';
import { STORE_LIMITS as LIMITS } from '@holdfast/contract/rules';

interface Remembered {
  readonly fingerprint: string;
  readonly atMs: number;
  readonly result: readonly Enqueued[];
}

/** The results of enqueues with a request id, oldest first. */
export class RequestTable {
  readonly #requests = new Map<string, Remembered>();
  #jobs = 0;

  /**
   * Runs `call`, or returns the stored result if the request is a repeat.
   * @throws RequestMismatchError
   */
  once(id: string, fingerprint: string, wallMs: number, call: () => Enqueued[]): Enqueued[] {
    const known = this.#requests.get(id);
    if (known === undefined || wallMs >= known.atMs + LIMITS.requestKeptMs) {
      const result = call();
      this.#remember(id, { fingerprint, atMs: wallMs, result });
      return result;
    }
    if (known.fingerprint !== fingerprint) throw new RequestMismatchError(id);
    return [...known.result];
  }

  #remember(id: string, request: Remembered): void {
    this.#forget(id);
    this.#requests.set(id, request);
    this.#jobs += request.result.length;
    for (const [oldest] of this.#requests) {
      if (this.#requests.size <= LIMITS.requestsKept && this.#jobs <= LIMITS.requestJobsKept) return;
      this.#forget(oldest);
    }
  }

  #forget(id: string): void {
    this.#jobs -= this.#requests.get(id)?.result.length ?? 0;
    this.#requests.delete(id);
  }
}
