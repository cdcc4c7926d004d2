/** Allows `burst` events at once, then `perSecond`. */
export interface Rate {
  readonly burst: number;
  readonly perSecond: number;
}

interface Bucket {
  readonly tokens: number;
  readonly atMs: number;
}

/** A rate limit for each key. Beyond `keysMax` keys, the one that took a token longest ago is forgotten. */
export class TokenBuckets {
  readonly #rate: Rate;
  readonly #keysMax: number;
  /** In order of last use. */
  readonly #buckets = new Map<string, Bucket>();

  constructor(rate: Rate, keysMax: number) {
    this.#rate = rate;
    this.#keysMax = keysMax;
  }

  /** How long until the key has a token; 0 if it has one now. */
  waitMs(key: string, nowMs: number): number {
    return Math.max(0, Math.ceil(((1 - this.#tokens(key, nowMs)) * 1000) / this.#rate.perSecond));
  }

  take(key: string, nowMs: number): void {
    const tokens = this.#tokens(key, nowMs) - 1;
    this.#buckets.delete(key);
    this.#buckets.set(key, { tokens, atMs: nowMs });
    if (this.#buckets.size > this.#keysMax) this.#buckets.delete(this.#buckets.keys().next().value!);
  }

  #tokens(key: string, nowMs: number): number {
    const { burst, perSecond } = this.#rate;
    const bucket = this.#buckets.get(key);
    return bucket === undefined ? burst : Math.min(burst, bucket.tokens + ((nowMs - bucket.atMs) * perSecond) / 1000);
  }
}
