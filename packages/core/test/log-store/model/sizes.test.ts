import { isDeepStrictEqual } from 'node:util';
import type { JobError, JobStore, LeaseRef, LogLine, NewJob, Payload } from '@holdfast/contract';
import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { LIMITS } from '../../../src/log-store/bounds.js';
import { LogStoreHarness } from '../../conformance/log-store-harness.js';
import { EdgeSizes } from './edge-sizes.js';

const seed = chooseSeed();
const ROUNDS = 4;
const BY = { actor: 'olga' };
const PLAIN = { queue: 'mail', name: 'send' };

/** The data that was stored for a job. */
interface Given {
  readonly job: NewJob;
  result?: Payload;
  error?: JobError;
  lines?: LogLine[];
}

/** Stores content of many sizes, and checks that every byte comes back. */
class SizedRun {
  readonly #random = new SeededRandom(seed);
  readonly #sizes = new EdgeSizes(this.#random);
  readonly #given = new Map<string, Given>();
  readonly #harness: LogStoreHarness;
  #store: JobStore;

  constructor(harness: LogStoreHarness, store: JobStore) {
    this.#harness = harness;
    this.#store = store;
  }

  /**
   * Enqueues payloads that grow by one byte each, so that they end on each of the last bytes of the buffers sized by
   * the first.
   */
  async creep(): Promise<void> {
    const from = 128 * 1024 + this.#random.below(140 * 1024);
    for (let more = 0; more < 12; more++)
      await this.#enqueue([{ ...PLAIN, payload: this.#sizes.payload(from + more) }]);
  }

  async enqueueMixed(): Promise<void> {
    for (let call = 0; call < 8; call++) {
      await this.#enqueue(Array.from({ length: 1 + this.#random.below(3) }, () => this.#job()));
    }
  }

  async enqueueLargestCall(): Promise<void> {
    const length = LIMITS.enqueueBytesMax / LIMITS.payloadBytesMax;
    await this.#enqueue(
      Array.from({ length }, () => ({ ...PLAIN, payload: this.#sizes.payload(LIMITS.payloadBytesMax) })),
    );
  }

  async work(): Promise<void> {
    const worker = this.#sizes.textUpTo(LIMITS.workerNameBytesMax);
    for (const lease of await this.#store.claim({ queues: ['mail'], limit: 24, leaseMs: 60_000, worker })) {
      const given = this.#given.get(lease.id)!;
      expectSame(`claim of ${lease.id}`, [lease.payload, lease.headers], [given.job.payload, given.job.headers]);
      if (this.#random.chance(0.3)) given.lines = await this.#note(lease);
      await this.#end(lease, given);
    }
  }

  /** Removes most jobs so that compaction moves the rest. Returns how many were moved. */
  async compact(): Promise<number> {
    const ids = [...this.#given.keys()].filter(() => this.#random.chance(0.75));
    await this.#store.remove({ ids }, BY);
    for (const id of ids) this.#given.delete(id);
    for (let turn = 0; turn < 100; turn++) await this.#harness.clock.advance(5);
    const report = await this.#store.storage();
    return report.compaction?.movedJobs ?? 0;
  }

  async reopen(): Promise<void> {
    this.#store = await this.#harness.reopen(this.#random.pick(['closed', 'killed'] as const));
  }

  async compare(): Promise<void> {
    expect((await this.#store.browse({}, { limit: 1 })).total?.value).toBe(this.#given.size);
    for (const [id, { job, result, error, lines }] of this.#given) {
      const found = await this.#store.job(id);
      expectSame(`payload of ${id}`, found?.payload, job.payload);
      expectSame(`name and headers of ${id}`, [found?.name, found?.headers], [job.name, job.headers]);
      expectSame(`key of ${id}`, found?.dedupeKey, job.dedupe?.key);
      expectSame(`result of ${id}`, found?.result, result);
      expectSame(`error of ${id}`, found?.attemptLog[0]?.error, error);
      expectSame(`lines of ${id}`, found?.attemptLog[0]?.lines, lines);
    }
  }

  #job(): NewJob {
    const sizes = this.#sizes;
    return {
      queue: 'mail',
      name: sizes.textUpTo(LIMITS.jobNameBytesMax),
      payload: sizes.payload(sizes.size(LIMITS.payloadBytesMax)),
      ...(this.#random.chance(0.5) && { headers: sizes.headers() }),
      ...(this.#random.chance(0.3) && { dedupe: { key: sizes.text(sizes.size(LIMITS.dedupeKeyBytesMax, 20)) } }),
    };
  }

  async #enqueue(jobs: readonly NewJob[]): Promise<void> {
    const results = await this.#store.enqueue(jobs);
    for (const [index, { id }] of results.entries()) this.#given.set(id, { job: jobs[index]! });
  }

  /** Logs as many lines as are retained, one per note. */
  async #note({ id, token }: LeaseRef): Promise<LogLine[]> {
    const bytes = this.#sizes.size(LIMITS.logLineBytesMax, 1);
    const length = Math.min(LIMITS.logLinesMax, Math.floor(LIMITS.logBytesMax / bytes));
    const lines = Array.from({ length }, (_, atMs) => ({ atMs, text: this.#sizes.text(bytes) }));
    await this.#store.note?.(lines.map((line) => ({ id, token, lines: [line] })));
    return lines;
  }

  async #end({ id, token }: LeaseRef, given: Given): Promise<void> {
    if (this.#random.chance(0.5)) {
      given.result = this.#sizes.payload(this.#sizes.size(LIMITS.resultBytesMax));
      await this.#store.ack([{ id, token, result: given.result }]);
      return;
    }
    given.error = this.#sizes.error();
    // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
    await this.#store.fail([{ id, token, error: given.error, then: 'dead' }]);
  }
}

/** `toEqual` takes seconds for a mebibyte, and would print all of it on failure. */
function expectSame(what: string, found: unknown, given: unknown): void {
  expect(isDeepStrictEqual(found, given), what).toBe(true);
}

it(`returns every byte at sizes around all limits and buffer boundaries (HOLDFAST_SEED=${seed})`, async () => {
  const harness = new LogStoreHarness({ segmentBytes: 512 * 1024 });
  const run = new SizedRun(harness, await harness.open());
  let moved = 0;
  for (let round = 0; round < ROUNDS; round++) {
    await run.creep();
    await run.enqueueMixed();
    if (round === ROUNDS - 1) await run.enqueueLargestCall();
    await run.work();
    await run.compare();
    await run.reopen();
    await run.compare();
    moved += await run.compact();
    await run.reopen();
    await run.compare();
  }
  await harness.close();
  expect(moved).toBeGreaterThan(0);
}, 60_000);
