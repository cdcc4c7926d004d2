import type {
  ClaimRequest,
  GroupDefaults,
  GroupLimits,
  Hold,
  JobStore,
  LeasedJob,
  LeaseRef,
  LimiterLimits,
  LimitScope,
  LimitSettings,
  LimitTarget,
  NewJob,
  QueueLimits,
  ScopeUsage,
  Selection,
} from '@holdfast/contract';
import { LIMITS_NAMESPACE, limitKey } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { type Fixture, JOB, present, refOf, SWEEP_MS, type TestGroup } from '../../fixture.js';
import { realTime } from '../../test-time.js';

/** Longer than any test. */
export const HOUR_MS = 3_600_000;
export const ONE_AN_HOUR = { max: 1, perMs: HOUR_MS };
export const BY = { actor: 'olga' };
export const MAIL = { kind: 'queue', queue: 'mail' } as const;
export const CRM = { kind: 'limiter', limiter: 'crm' } as const;
export const PRINT = { queues: ['print'] };

/** Longer than any test waits, so that only being woken can end a waiting claim. */
const WAIT_MS = 50_000;

/**
 * Shorthands for the limits of the store under test. Jobs have labels, which are their payloads. A label that starts
 * with a capital letter, such as `A1`, puts the job in that letter's group.
 */
export class LimitFixture {
  readonly #fixture: Fixture;
  readonly #ids = new Map<string, string>();
  readonly #leases = new Map<string, LeasedJob>();

  constructor(fixture: Fixture) {
    this.#fixture = fixture;
  }

  /** The current store, which changes when it is reopened. */
  get store(): JobStore {
    return this.#fixture.store;
  }

  /** Writes the settings of a target, or deletes them. */
  async set(target: LimitTarget, settings: LimitSettings | null): Promise<void> {
    const value = settings && JSON.stringify(settings);
    const result = await this.store.commit({ writes: [{ namespace: LIMITS_NAMESPACE, key: limitKey(target), value }] });
    expect(result.outcome).toBe('committed');
  }

  limitQueue(declared: QueueLimits, queue: string = JOB.queue): Promise<void> {
    return this.set({ kind: 'queue', queue }, { declared });
  }

  limitGroups(declared: GroupDefaults, queue: string = JOB.queue): Promise<void> {
    return this.set({ kind: 'groups', queue }, { declared });
  }

  limitGroup(group: string, limits: GroupLimits): Promise<void> {
    return this.set(groupScope(group), { override: { limits, atMs: 0, ...BY } });
  }

  /** Declares the limiter `crm`, and lists it in the queues `mail` and `print`. */
  async share(declared: LimiterLimits): Promise<void> {
    await this.set(CRM, { declared });
    for (const queue of ['mail', 'print']) await this.limitQueue({ limiters: ['crm'] }, queue);
  }

  pauseGroup(group: string, untilMs?: number): Promise<void> {
    return this.set(groupScope(group), {
      paused: { sinceMs: 0, ...(untilMs === undefined ? {} : { untilMs }), ...BY },
    });
  }

  /** Enqueues one job for each of the space-separated labels, in one call. */
  async add(labels: string, options: Partial<NewJob> = {}): Promise<void> {
    const payloads = labels.split(' ');
    const jobs = payloads.map((payload) => ({
      payload,
      ...(/^[A-Z]/.test(payload) && { group: payload[0]! }),
      ...options,
    }));
    for (const [index, { id }] of (await this.#fixture.enqueue(...jobs)).entries()) this.#ids.set(payloads[index]!, id);
  }

  id(label: string): string {
    return present(this.#ids.get(label));
  }

  /** A selection of the jobs with the space-separated labels. */
  select(labels: string): { readonly ids: string[] } {
    return { ids: labels.split(' ').map((label) => this.id(label)) };
  }

  /** The job's latest lease. */
  lease(label: string): LeasedJob {
    return present(this.#leases.get(label));
  }

  /** Claims jobs with leases that outlast the test, and returns their labels separated by spaces. */
  async claim(request: Partial<ClaimRequest> = {}): Promise<string> {
    const jobs = await this.#fixture.claim({ limit: 100, leaseMs: HOUR_MS, ...request });
    for (const job of jobs) this.#leases.set(String(job.payload), job);
    return jobs.map(({ payload }) => payload).join(' ');
  }

  /** Like `claim`, but sorts the labels, for claims whose order is not specified. */
  async claimSorted(request?: Partial<ClaimRequest>): Promise<string> {
    return (await this.claim(request)).split(' ').sort().join(' ');
  }

  /** Starts a claim that may wait, calls `cause`, and advances time until the claim returns. */
  async next(request: Partial<ClaimRequest> = {}, cause?: () => Promise<unknown>): Promise<string> {
    let hasEnded = false;
    const claim = this.claim({ waitMs: WAIT_MS, ...request });
    const end = () => {
      hasEnded = true;
    };
    claim.then(end, end);
    await this.#fixture.time.settle();
    if (cause !== undefined) {
      expect(hasEnded, 'whether the claim returned without waiting').toBe(false);
      await cause();
      await this.#fixture.time.settle();
    }
    await this.#fixture.eventually(
      async () => expect(hasEnded, 'whether the claim was woken').toBe(true),
      3 * SWEEP_MS,
    );
    return claim;
  }

  /** Repeats `next` until `count` jobs have started, and returns their labels. */
  async start(count: number, request?: Partial<ClaimRequest>): Promise<string[]> {
    const labels: string[] = [];
    while (labels.length < count) labels.push(...(await this.next(request)).split(' '));
    return labels;
  }

  /** Completes the jobs with the space-separated labels. */
  async ack(labels: string): Promise<void> {
    const results = await this.store.ack(labels.split(' ').map((label) => refOf(this.lease(label))));
    expect(results.filter((result) => result !== 'ok')).toEqual([]);
  }

  /** Claims and completes jobs until none is left to claim, and returns their labels. */
  async drain(request?: Partial<ClaimRequest>): Promise<string> {
    const batches: string[] = [];
    for (let batch = await this.claim(request); batch !== ''; batch = await this.claim(request)) {
      batches.push(batch);
      await this.ack(batch);
    }
    return batches.join(' ');
  }

  async hold(ref: LeaseRef, hold: Hold): Promise<string | undefined> {
    return (await this.store.release([{ ...refOf(ref), hold }]))[0];
  }

  /** Skips the test if the store cannot transfer jobs. */
  async transferToPrint(selection: Selection): Promise<void> {
    await this.store.transfer(selection, 'print', BY);
  }

  async usage(scope: LimitScope): Promise<ScopeUsage> {
    return present((await this.store.limitUsage([scope])).usage[0]);
  }

  /** The store's wall-clock time. */
  async now(): Promise<number> {
    return (await this.store.limitUsage([MAIL])).nowMs;
  }

  /** The store's time at which the job's latest attempt started. */
  async startedAt(label: string): Promise<number> {
    return present((await this.#fixture.job(this.id(label))).attemptLog.at(-1)).startedAtMs;
  }

  /**
   * Checks when jobs started, in milliseconds after `fromMs`, which defaults to the first of the starts. In real time
   * they may start later, but never sooner.
   */
  async expectStarts(labels: readonly string[], expected: readonly number[], fromMs?: number): Promise<void> {
    const times = await Promise.all(labels.map((label) => this.startedAt(label)));
    const offsets = times.map((atMs) => atMs - (fromMs ?? times[0]!));
    const isReal = this.#fixture.time === realTime;
    expect(offsets.map((offset, index) => (isReal ? Math.min(offset, expected[index]!) : offset))).toEqual(expected);
  }
}

/** Makes a group of tests that receive a `LimitFixture`, and that are skipped if the store has no limits. */
export function limitTests(
  tests: Readonly<Record<string, (limits: LimitFixture, fixture: Fixture) => Promise<void>>>,
): TestGroup {
  return Object.fromEntries(
    Object.entries(tests).map(([title, test]) => [title, (fixture) => test(new LimitFixture(fixture), fixture)]),
  );
}

export function groupScope(group: string, queue: string = JOB.queue): Extract<LimitScope, { kind: 'group' }> {
  return { kind: 'group', queue, group };
}

/** Returns `count` labels, such as `A1 A2 A3`. */
export function numbered(prefix: string, count: number): string {
  return Array.from({ length: count }, (_, index) => `${prefix}${index + 1}`).join(' ');
}

/** Returns the first letters of the labels, such as `ABA`. */
export function initials(labels: string): string {
  return labels.replace(/\d+ ?/g, '');
}
