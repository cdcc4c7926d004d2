import type { JobDetail } from '@holdfast/contract';
import { describedValue, perStore, underlyingStore } from '@holdfast/contract/internal';
import { Alarm } from '../../runtime/alarm.js';
import type { ContextRunner } from '../../runtime/context-runner.js';
import type { Awaited } from '../../runtime/current-caller.js';
import { warnOnce } from '../../runtime/warn-once.js';
import { handlesName, presentWorkers } from '../present-workers.js';
import type { WorkerPlan } from '../worker-options.js';
import { awaitedJobs } from './awaited-jobs.js';
import type { Slot, SlotWaits } from './slot.js';
import type { Slots } from './slots.js';

/** Shorter waits cause no reads. */
const LONG_WAIT_MS = 2000;
/** The pause between checks. It doubles while they read the store and find nothing. */
const CHECK_MS_MIN = 1000;
const CHECK_MS_MAX = 30_000;
const READS_PER_SLOT_MAX = 20;

interface Wait {
  readonly awaited: Awaited;
  /** Monotonic time. */
  readonly sinceMs: number;
}

/** All slots of a worker, or all that one job name may have. */
interface FullSlots {
  readonly plan: WorkerPlan;
  readonly name: string | undefined;
  readonly slots: readonly Slot[];
}

interface Deadlock extends FullSlots {
  readonly job: JobDetail;
  /** Whether another worker would run the job if it had a free slot. */
  readonly hasOtherWorker: boolean;
}

/** A job that a slot waits for, and that cannot end until one of `behind` has finished. */
interface Blocked {
  readonly job: JobDetail;
  readonly behind: readonly Slot[];
}

/** The workers of this process that have waiting handlers. A chain of waits can pass through several of them. */
const waitingWorkersOf = perStore(() => new Set<WaitingHandlers>());

/**
 * Warns once if a worker's handlers wait for jobs that cannot start until one of those handlers finishes. It has a
 * timer only while a handler waits, and reads the store only while long waits hold every slot of the worker or a name.
 */
export class WaitingHandlers implements SlotWaits {
  readonly #plan: WorkerPlan;
  readonly #slots: Slots;
  readonly #stopped: AbortSignal;
  readonly #runInContext: ContextRunner;
  readonly #alarm: Alarm;
  readonly #waits = new Map<Slot, Set<Wait>>();
  readonly #workers: Set<WaitingHandlers>;
  #hasWarned = false;

  constructor(plan: WorkerPlan, slots: Slots, stopped: AbortSignal, runInContext: ContextRunner) {
    this.#plan = plan;
    this.#slots = slots;
    this.#stopped = stopped;
    this.#runInContext = runInContext;
    this.#alarm = new Alarm(plan.clock, true);
    this.#workers = waitingWorkersOf(plan.store);
    stopped.addEventListener('abort', () => this.#alarm.ring());
  }

  begin(slot: Slot, store: object, awaited: Awaited): (() => void) | undefined {
    if (this.#hasWarned || underlyingStore(store) !== underlyingStore(this.#plan.store)) return undefined;
    const wait = { awaited, sinceMs: this.#plan.clock.monotonicMs() };
    const waits = this.#waits.getOrInsertComputed(slot, () => new Set());
    waits.add(wait);
    // The checks must not run in the handler's context, such as its transaction or span.
    if (!this.#workers.has(this)) void this.#runInContext(() => this.#checkWhileWaiting());
    return () => {
      waits.delete(wait);
      if (waits.size === 0) this.#waits.delete(slot);
    };
  }

  /** Reads are not atomic, and a job can be ready for a moment, so two checks in a row must find the same attempt. */
  async #checkWhileWaiting(): Promise<void> {
    this.#workers.add(this);
    let suspect: JobDetail | undefined;
    for (let pauseMs = CHECK_MS_MIN; this.#waits.size > 0 && !this.#hasWarned;) {
      await this.#alarm.sleep(pauseMs);
      if (this.#stopped.aborted) break;
      const own = this.#fullSlots();
      const waiting = own.filter(({ slots }) => slots.every((slot) => this.#longWaits(slot).length > 0));
      // Claims and renewals report an unavailable store.
      const found = await this.#findDeadlock(waiting, own).catch(() => undefined);
      if (found && found.job.id === suspect?.id && found.job.attempts === suspect.attempts) this.#warn(found);
      suspect = found?.job;
      // Another worker gets time to finish its jobs. It may also be in the same deadlock.
      if (found) pauseMs = found.hasOtherWorker ? CHECK_MS_MAX : CHECK_MS_MIN;
      else pauseMs = waiting.length === 0 ? CHECK_MS_MIN : Math.min(2 * pauseMs, CHECK_MS_MAX);
      for (const slot of this.#waits.keys()) if (slot.holders === 0) this.#waits.delete(slot);
    }
    this.#workers.delete(this);
  }

  /** The names come first, because a job of a full name needs one of that name's slots, whatever else is free. */
  #fullSlots(): FullSlots[] {
    const { runs, concurrency } = this.#slots;
    if (concurrency === 0) return [];
    const plan = this.#plan;
    const taken = [...new Set(Array.from(runs, ({ slot }) => slot))].filter(({ holders }) => holders > 0);
    const ofNames = [...plan.concurrencyByName].flatMap(([name, limit]) => {
      const slots = taken.filter((slot) => slot.name === name);
      return slots.length >= limit ? { plan, name, slots } : [];
    });
    return taken.length >= concurrency ? [...ofNames, { plan, name: undefined, slots: taken }] : ofNames;
  }

  #longWaits(slot: Slot): Wait[] {
    return [...this.#workers].flatMap((worker) => {
      const beforeMs = worker.#plan.clock.monotonicMs() - LONG_WAIT_MS;
      return [...(worker.#waits.get(slot) ?? [])].filter(({ sinceMs }) => sinceMs <= beforeMs);
    });
  }

  async #findDeadlock(waiting: readonly FullSlots[], own: readonly FullSlots[]): Promise<Deadlock | undefined> {
    const full = [...own, ...[...this.#workers].flatMap((worker) => (worker === this ? [] : worker.#fullSlots()))];
    for (const { plan, name, slots } of waiting) {
      const blocked = (await this.#follow(slots, full)) ?? [];
      const job = blocked.find(({ behind }) => behind === slots)?.job;
      if (job === undefined) continue;
      const queues = await plan.store.queues([...new Set(blocked.map((each) => each.job.queue))]);
      if (queues.some(({ paused }) => paused !== undefined)) continue;
      return { plan, name, slots, job, hasOtherWorker: await this.#hasOtherWorker(job) };
    }
    return undefined;
  }

  async #hasOtherWorker(job: JobDetail): Promise<boolean> {
    const { store, clock, name } = this.#plan;
    const workers = presentWorkers(await store.workers(), job.queue, clock.now());
    return workers.some((worker) => worker.name !== name && handlesName(worker, job.name));
  }

  /** Follows the waits from these slots to all that they depend on. Returns `undefined` if one of them can finish. */
  async #follow(from: readonly Slot[], full: readonly FullSlots[]): Promise<Blocked[] | undefined> {
    const reached = new Set(from);
    const all: Blocked[] = [];
    // The loop also visits the slots that it adds.
    for (const slot of reached) {
      const blocked = await this.#findBlocked(slot, full);
      if (blocked === undefined) return undefined;
      all.push(blocked);
      for (const other of blocked.behind) reached.add(other);
    }
    return all;
  }

  async #findBlocked(slot: Slot, full: readonly FullSlots[]): Promise<Blocked | undefined> {
    let reads = 0;
    for (const { awaited } of this.#longWaits(slot)) {
      for await (const job of awaitedJobs(this.#plan.store, awaited)) {
        const behind = this.#slotsAhead(job, full);
        if (behind !== undefined) return { job, behind };
        if (++reads === READS_PER_SLOT_MAX) return undefined;
      }
    }
    return undefined;
  }

  /** The slot in which a job runs, or the slots of which a ready job needs one. */
  #slotsAhead({ state, queue, name, lease }: JobDetail, full: readonly FullSlots[]): readonly Slot[] | undefined {
    if (state === 'leased') {
      const runs = [...this.#workers].flatMap((worker) => [...worker.#slots.runs]);
      const run = runs.find(({ token }) => token === lease?.token);
      return run && [run.slot];
    }
    if (state !== 'ready') return undefined;
    const handling = full.filter(({ plan }) => plan.queues.includes(queue) && handlesName(plan, name));
    return handling.find((slots) => slots.name === name || slots.name === undefined)?.slots;
  }

  #warn({ name, slots, job }: Deadlock): void {
    this.#hasWarned = true;
    const { store, queues } = this.#plan;
    const owner = `the worker of ${queues.map((queue) => describedValue(queue)).join(', ')}`;
    const subject = name === undefined ? `of ${owner}` : `that ${owner} has for ${describedValue(name)} jobs`;
    const message =
      `Every slot ${subject} (concurrency ${slots.length}) is held by a handler whose waitFor() or watch() ` +
      `depends on a job that needs one of those slots, such as job ${job.id} (${job.queue}/${job.name}). If the ` +
      'handlers await those calls, they cannot finish until another worker runs such a job. Use step.spawn(), which ' +
      'frees the slot while it waits, or give those jobs a queue of their own.';
    warnOnce(store, 'waiting handlers', message, subject);
  }
}
