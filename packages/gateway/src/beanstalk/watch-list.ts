import type { LeasedJob } from '@holdfast/contract';
import { pause } from '@holdfast/core/internal';
import type { BeanstalkParts } from './beanstalk-parts.js';
import { DEFAULT_TUBE } from './jobs.js';
import type { Claimant, Source } from './ready-claims.js';

const TUBES_MAX = 256;

/** The tubes that a connection watches. A claim has one list of names, so each distinct list needs its own claim. */
export class WatchList {
  readonly #tubes = new Set([DEFAULT_TUBE]);
  readonly tubes: ReadonlySet<string> = this.#tubes;
  readonly #parts: BeanstalkParts;
  #cached: { readonly version: number; readonly sources: Source[] } | undefined;
  #turn = 0;

  constructor(parts: BeanstalkParts) {
    this.#parts = parts;
  }

  watch(tube: string): string {
    if (this.#tubes.size === TUBES_MAX && !this.#tubes.has(tube)) return 'OUT_OF_MEMORY';
    this.#cached = undefined;
    return `WATCHING ${this.#tubes.add(tube).size}`;
  }

  ignore(tube: string): string {
    if (this.#tubes.size === 1 && this.#tubes.has(tube)) return 'NOT_IGNORED';
    if (this.#tubes.delete(tube)) this.#cached = undefined;
    return `WATCHING ${this.#tubes.size}`;
  }

  async claimReady(claimant: Claimant): Promise<LeasedJob | undefined> {
    await this.#parts.claims.refresh();
    const sources = this.#sources();
    for (let left = sources.length; left > 0; left--) {
      const job = await this.#parts.readyClaims.claim(claimant, sources[this.#turn++ % sources.length]!);
      if (job) return job;
    }
    return undefined;
  }

  /** Aborts `wait` when the first of several claims ends. */
  async claimWithin(waitMs: number, claimant: Claimant, wait: AbortController): Promise<LeasedJob | undefined> {
    const { workers, clock, reportError } = this.#parts;
    const claims = this.#sources().map((source) =>
      this.#parts.claims.claim({ ...claimant, ...source, limit: 1, waitMs, signal: wait.signal }),
    );
    if (claims.length === 0) await pause(clock, waitMs, wait.signal);
    if (claims.length <= 1) return (await claims[0])?.[0];
    const results = await Promise.allSettled(claims.map((claim) => claim.finally(() => wait.abort())));
    const [job, ...surplus] = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
    await workers.release(surplus).catch(reportError);
    const failure = results.find((result) => result.status === 'rejected');
    if (failure && !job) throw failure.reason;
    return job;
  }

  #sources(): Source[] {
    const { queues, claims } = this.#parts;
    if (this.#cached?.version === claims.version) return this.#cached.sources;
    const sources = new Map<string, Source>();
    for (const tube of this.#tubes) {
      const queue = queues.get(tube);
      const names = queue && claims.namesOf(queue);
      if (names === undefined) continue;
      const key = JSON.stringify([names.names?.toSorted(), names.exceptNames?.toSorted()]);
      sources.set(key, { queues: Object.freeze([...(sources.get(key)?.queues ?? []), tube]), ...names });
    }
    this.#cached = { version: claims.version, sources: [...sources.values()] };
    return this.#cached.sources;
  }
}
