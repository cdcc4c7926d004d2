import { setTimeout as pause } from 'node:timers/promises';
import { HoldfastError, type JobStore, type LeasedJob, type NewJob } from '@holdfast/contract';
import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect } from 'vitest';
import { findInconsistencies, type ReadableStore } from '../table-checks.js';
import type { SqlStoreHarness } from './harness.js';

export type ReadableHarness<Transaction> = SqlStoreHarness<Transaction> & ReadableStore;

export interface ConcurrentCallsSuite<Transaction> {
  readonly databaseTest: (
    name: string,
    test: (harness: ReadableHarness<Transaction>) => Promise<void>,
    timeoutMs?: number,
  ) => void;
  /** Makes the server terminate some of this store's connections. */
  readonly endConnections: (harness: ReadableHarness<Transaction>) => Promise<void>;
}

const QUEUES = ['mail', 'print', 'scan'] as const;
const PROCESSES = 4;
const LOOPS_EACH = 4;
/**
 * Set HOLDFAST_AT_ONCE_SECONDS=60 for a longer run. A seed reproduces each loop's calls, but not their interleaving.
 */
const SECONDS = Number(process.env.HOLDFAST_AT_ONCE_SECONDS ?? 2);
const TEST_MS = SECONDS * 1000 + 60_000;
const FAULT_INTERVAL_MS = 150;
const LIVE_MAX = 400;
/** A claim that takes longer omits the jobs whose leases have ended meanwhile, though the store has counted them. */
const LATE_CLAIM_MS = 1000;
/** Low limits, so that retention is constantly deleting jobs. */
const RETENTION = { completed: { count: 20 }, cancelled: { count: 20 }, dead: { count: 20 } };
const BY = { actor: 'olga' };

/** Runs all state-changing calls concurrently, then checks that the tables and counts are consistent. */
export function exerciseConcurrentCalls<Transaction>({
  databaseTest,
  endConnections,
}: ConcurrentCallsSuite<Transaction>): void {
  const seed = chooseSeed();
  databaseTest(
    `concurrent calls leave the tables consistent and the counts correct (HOLDFAST_SEED=${seed})`,
    async (harness) => {
      // The correction of a job that dies becomes a new job, which no caller could count.
      const callers = new ConcurrentCallers(harness, seed, { corrects: false });
      await callers.run(SECONDS * 1000);
      expect(callers.violations).toEqual([]);
      expect(await findInconsistencies(harness)).toEqual([]);
      expect(await callers.miscounts()).toEqual([]);
    },
    TEST_MS,
  );

  databaseTest(
    `concurrent calls leave the tables consistent when connections are terminated (HOLDFAST_SEED=${seed})`,
    async (harness) => {
      const callers = new ConcurrentCallers(harness, seed, { corrects: true });
      await callers.run(SECONDS * 1000, () => endConnections(harness));
      expect(callers.violations).toEqual([]);
      expect(await findInconsistencies(harness)).toEqual([]);
    },
    TEST_MS,
  );
}

/** Concurrent callers that share job ids but do not know the jobs' current states. */
class ConcurrentCallers {
  readonly violations: string[] = [];
  readonly #harness: ReadableHarness<unknown>;
  readonly #seed: number;
  readonly #corrects: boolean;
  readonly #tokens = new Set<string>();
  readonly #completed = new Set<string>();
  readonly #counted = { enqueued: 0, claimed: 0, completed: 0 };
  /** How many jobs late claims can have omitted. */
  #omittedMax = 0;
  #ids: string[] = [];
  #held: LeasedJob[] = [];
  #untilMs = 0;
  #isTroubled = false;

  constructor(harness: ReadableHarness<unknown>, seed: number, { corrects }: { readonly corrects: boolean }) {
    this.#harness = harness;
    this.#seed = seed;
    this.#corrects = corrects;
  }

  /** @param trouble Injects a fault. Called repeatedly during the run. */
  async run(forMs: number, injectFaults?: () => Promise<void>): Promise<void> {
    this.#isTroubled = injectFaults !== undefined;
    const stores: JobStore<unknown>[] = [];
    for (let opened = 0; opened < PROCESSES; opened++)
      stores.push(await this.#harness.open({ sweepMs: 100, retention: RETENTION }));
    this.#untilMs = performance.now() + forMs;
    const loops = stores.flatMap((store, place) =>
      Array.from({ length: LOOPS_EACH }, (_, loop) =>
        this.#loop(store, new SeededRandom(this.#seed + place * 100 + loop)),
      ),
    );
    await Promise.all([...loops, injectFaults === undefined ? undefined : this.#makeTrouble(injectFaults)]);
  }

  /**
   * Injects one fault at a time, since that needs a connection too. Stops with the calls, so that the final checks run
   * undisturbed.
   */
  async #makeTrouble(injectFaults: () => Promise<void>): Promise<void> {
    while (performance.now() < this.#untilMs) {
      await injectFaults().catch(() => {});
      await pause(FAULT_INTERVAL_MS);
    }
  }

  /** Compares the store's totals with what the callers observed. Valid only if no call failed. */
  async miscounts(): Promise<string[]> {
    const { schema } = this.#harness;
    const found: string[] = [];
    for (const [name, count] of Object.entries(this.#counted)) {
      const [row] = await this.#harness.query<{ said: number | string }>(
        `select coalesce(sum(total_${name}), 0) as said from (select total_${name} from ${schema}.queue_count
          union all select total_${name} from ${schema}.ledger) c`,
      );
      const unseen = Number(row?.said) - count;
      const isRight = unseen >= 0 && unseen <= (name === 'claimed' ? this.#omittedMax : 0);
      if (!isRight) found.push(`${name}: callers saw ${count}, the store says ${row?.said}`);
    }
    return found;
  }

  async #loop(store: JobStore<unknown>, random: SeededRandom): Promise<void> {
    const calls = [
      ...[this.#enqueue, this.#enqueue, this.#enqueueKeyed, this.#enqueueKeyed, this.#enqueueIn, this.#clone],
      ...[this.#claim, this.#claim, this.#claim, this.#settle, this.#settle, this.#settle],
      ...[this.#act, this.#act, this.#act, this.#act, this.#act, this.#actOnAll],
    ];
    while (performance.now() < this.#untilMs) {
      try {
        await random.pick(calls).call(this, store, random);
      } catch (error) {
        // STORE_FAILED is expected while connections are being terminated.
        const isLost = this.#isTroubled && error instanceof HoldfastError && error.code === 'STORE_FAILED';
        if (!isLost) this.violations.push(String((error as Error).stack));
      }
    }
  }

  async #enqueue(store: JobStore<unknown>, random: SeededRandom): Promise<void> {
    const jobs = Array.from({ length: 1 + random.below(4) }, () => jobOf(random));
    this.#note(await store.enqueue(jobs));
  }

  async #enqueueKeyed(store: JobStore<unknown>, random: SeededRandom): Promise<void> {
    this.#note(
      await store.enqueue(Array.from({ length: 1 + random.below(3) }, () => keyedJobOf(random, this.#corrects))),
    );
  }

  async #enqueueIn(store: JobStore<unknown>, random: SeededRandom): Promise<void> {
    const { transaction, commit, rollback } = await this.#harness.begin();
    try {
      const results = await store.enqueue([random.chance(0.5) ? keyedJobOf(random, this.#corrects) : jobOf(random)], {
        transaction,
      });
      if (random.chance(0.5)) return await rollback();
      await commit();
      this.#note(results);
    } catch (error) {
      await rollback().catch(() => {});
      // The driver's own errors are expected: a deadlock or a lost connection.
      if (!(error instanceof HoldfastError) && (this.#isTroubled || /deadlock/i.test(String(error)))) return;
      throw error;
    }
  }

  async #clone(store: JobStore<unknown>, random: SeededRandom): Promise<void> {
    if (this.#ids.length === 0 || this.#ids.length > LIVE_MAX) return;
    const result = await store.clone(random.pick(this.#ids), BY);
    if (result !== undefined) this.#note([result]);
  }

  async #claim(store: JobStore<unknown>, random: SeededRandom): Promise<void> {
    const queues = random.chance(0.5) ? QUEUES : [random.pick(QUEUES)];
    const leaseMs = random.chance(0.2) ? 100 : 60_000;
    const limit = 1 + random.below(8);
    const startedAtMs = performance.now();
    const leases = await store.claim({ queues, limit, leaseMs, worker: `w${random.below(3)}` });
    if (performance.now() - startedAtMs > Math.max(LATE_CLAIM_MS, leaseMs / 6))
      this.#omittedMax += limit - leases.length;
    this.#counted.claimed += leases.length;
    for (const lease of leases) {
      if (this.#tokens.has(lease.token)) this.violations.push(`token ${lease.token} was issued twice`);
      if (this.#completed.has(lease.id)) this.violations.push(`${lease.id} was leased after it completed`);
      if (!(queues as readonly string[]).includes(lease.queue))
        this.violations.push(`${lease.id} came from ${lease.queue}`);
      if (lease.payload !== payloadOf(lease.name)) this.violations.push(`${lease.id} has the payload of another job`);
      this.#tokens.add(lease.token);
    }
    this.#held.push(...leases);
  }

  async #settle(store: JobStore<unknown>, random: SeededRandom): Promise<void> {
    const leases = this.#held.splice(0, 1 + random.below(6)).map(({ id, token }) => ({ id, token }));
    const error = { class: `E${random.below(3)}`, message: 'no' };
    const how = random.below(8);
    if (how < 3) return this.#ack(store, leases);
    if (how === 3) await store.release(leases.map((lease) => ({ ...lease, delayMs: random.pick([0, 50]) })));
    else if (how === 4) {
      await store.extend(leases.map((lease) => ({ ...lease, leaseMs: 60_000 })));
      await store.note(leases.map((lease) => ({ ...lease, progress: '1', lines: [{ atMs: 1, text: 'one' }] })));
      this.#held.push(...(leases as LeasedJob[]));
    } else {
      const ends = leases.map((lease) => {
        const end = random.pick(['backoff', 'dead', 'cancel'] as const);
        // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
        return { ...lease, error, then: end };
      });
      await store.fail(ends);
    }
  }

  async #ack(store: JobStore<unknown>, leases: readonly { readonly id: string; readonly token: string }[]) {
    const results = await store.ack(leases);
    for (const [index, { id }] of leases.entries()) {
      if (results[index] !== 'ok') continue;
      this.#counted.completed++;
      if (this.#completed.has(id)) this.violations.push(`${id} completed twice`);
      this.#completed.add(id);
    }
  }

  async #act(store: JobStore<unknown>, random: SeededRandom): Promise<void> {
    if (this.#ids.length === 0) return;
    const ids = Array.from({ length: 1 + random.below(6) }, () => random.pick(this.#ids));
    await actOn(store, random, { ids });
    if (this.#ids.length > LIVE_MAX) this.#ids = this.#ids.slice(-LIVE_MAX / 2);
  }

  async #actOnAll(store: JobStore<unknown>, random: SeededRandom): Promise<void> {
    const state = random.pick(['ready', 'scheduled', 'leased', 'completed', 'dead', 'cancelled'] as const);
    const all = { state, queue: random.pick(QUEUES) };
    if (random.chance(0.5)) return actOn(store, random, { all });
    const { asOf } = await store.plan({ all });
    await actOn(store, random, { all, asOf, limit: 20 });
  }

  #note(results: readonly { readonly id: string; readonly outcome: string }[]): void {
    const created = results.filter(({ outcome }) => outcome === 'created').map(({ id }) => id);
    // Count distinct ids, because a job may replace another in the same call.
    this.#counted.enqueued += new Set(created).size;
    this.#ids.push(...created);
  }
}

async function actOn(
  store: JobStore<unknown>,
  random: SeededRandom,
  which: Parameters<JobStore['cancel']>[0],
): Promise<void> {
  const how = random.below(14);
  if (how < 5) await store.transfer(which, random.pick(QUEUES), BY);
  else if (how < 7) await store.remove(which, BY);
  else if (how < 8) await store.cancel(which, BY);
  else if (how < 9) await store.runNow(which, BY);
  else if (how < 10) await store.reprioritise(which, random.below(3), BY);
  else if (how < 12) await store.reschedule(which, Date.now() + random.pick([-100, 100]), BY);
  else await store.redrive(which, BY);
}

function payloadOf(name: string): string {
  return JSON.stringify({ of: name });
}

function jobOf(random: SeededRandom): NewJob {
  const name = `job-${random.below(5)}`;
  const backoff = { kind: 'fixed', baseMs: random.pick([0, 50]), maxMs: 50, jitter: 'none' } as const;
  const start = random.pick([{}, {}, { delayMs: 50 }, { delayMs: 60_000 }, { expiresInMs: 200 }]);
  return {
    queue: random.pick(QUEUES),
    name,
    payload: payloadOf(name),
    priority: random.below(3),
    backoff,
    maxAttempts: 2,
    ...start,
  };
}

/**
 * A key that starts with `once` must never have two unfinished jobs: see `disagreements`.
 * @param corrects Whether the jobs of such a key can differ in their name and payload.
 */
function keyedJobOf(random: SeededRandom, corrects: boolean): NewJob {
  if (random.chance(0.3)) {
    const dedupe = { key: `more-${random.below(4)}`, onConflict: 'debounce', delayMsMax: 50 } as const;
    return { ...jobOf(random), dedupe };
  }
  const isOnce = random.chance(0.7);
  const onConflict = isOnce ? random.pick(['keep', 'replace', 'replace'] as const) : ('runOnceMore' as const);
  const key = `${isOnce ? 'once' : 'more'}-${random.below(4)}`;
  const work = isOnce && !corrects && { name: key, payload: payloadOf(key) };
  return { ...jobOf(random), ...work, dedupe: { key, onConflict, ...(random.chance(0.3) ? { forMs: 200 } : {}) } };
}
