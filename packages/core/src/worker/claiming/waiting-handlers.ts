import type { Clock, JobDetail, JobStore } from '@holdfast/contract';
import type { Awaited } from '@holdfast/contract/internal';
import { perStore, testControlOf, underlyingStore } from '@holdfast/contract/internal';
import { Alarm } from '../../runtime/alarm.js';
import type { ContextRunner } from '../../runtime/context-runner.js';
import { warnOnce } from '../../runtime/warn-once.js';
import { localWorkersOf } from '../attempts/ended-attempts.js';
import { handlesName, presentWorkers } from '../present-workers.js';
import type { WorkerPlan } from '../worker-options.js';
import { readyGroupHead } from './awaited-jobs.js';
import { type Deadlock, DeadlockSearch, workersFor } from './deadlock-search.js';
import type { Slot, SlotWaits } from './slot.js';

/** Shorter waits cause no reads. */
const LONG_WAIT_MS = 2000;
/** The pause between checks. It doubles while they read the store and change nothing. */
const CHECK_MS_MIN = 1000;
const CHECK_MS_MAX = 30_000;
/**
 * How long a deadlock must last. Reads are not atomic, so it takes at least two checks. The waits of another process
 * are not visible: a replica that runs only jobs like the waiting ones is probably deadlocked too, whereas any other
 * worker is probably just busy.
 */
const PATIENCE_MS = { alone: CHECK_MS_MIN, replica: 30_000, otherWorker: 600_000 };
/** The next handlers of a backlog repeat a deadlock. For this long, its job name gets a spare slot without delay. */
const RECURRENCE_MS = 60_000;
/** A job in a spare slot may wait too. This bounds the handlers of one deadlock, in case that never ends. */
const SPARE_SLOTS_MAX = 100;
/** A deadlock is reported if no spare slot could be filled for this long. A rate limit needs some time. */
const UNRESOLVED_MS = 60_000;
const LEASES_MAX = 1000;

interface Wait {
  readonly awaited: Awaited;
  /** Monotonic time. */
  readonly sinceMs: number;
}

const sharedOf = perStore((): { instance?: WaitingHandlers } => ({}));

/**
 * Resolves deadlocks of handlers that wait for jobs, by claiming an awaited job's name into a spare slot. A mere long
 * wait gets none, because a concurrency can be a lock. One instance serves all workers of a store in this process. It
 * has a timer only while a handler waits, and reads the store only while waits hold every slot of a worker or a name.
 */
export class WaitingHandlers implements SlotWaits {
  readonly #store: JobStore;
  readonly #clock: Clock;
  readonly #runInContext: ContextRunner;
  readonly #alarm: Alarm;
  /** In the order in which the handlers began to wait. */
  readonly #waits = new Map<Slot, Set<Wait>>();
  /** When each job name last got a spare slot. */
  readonly #recurring = new Map<string, number>();
  /** When each deadlock of the latest check was first found, by the attempt of the job that would resolve it. */
  #foundAtMs = new Map<string, number>();
  #isChecking = false;

  static of(plan: WorkerPlan, runInContext: ContextRunner): WaitingHandlers {
    const shared = sharedOf(plan.store);
    shared.instance ??= new WaitingHandlers(plan, runInContext);
    return shared.instance;
  }

  private constructor({ store, clock }: WorkerPlan, runInContext: ContextRunner) {
    this.#store = store;
    this.#clock = clock;
    this.#runInContext = runInContext;
    this.#alarm = new Alarm(clock, true);
    testControlOf(store).checkWaits = () => this.checkNow();
  }

  begin(slot: Slot, store: object, awaited: Awaited): (() => void) | undefined {
    if (underlyingStore(store) !== underlyingStore(this.#store)) return undefined;
    const wait = { awaited, sinceMs: this.#clock.monotonicMs() };
    const waits = this.#waits.getOrInsertComputed(slot, () => new Set());
    waits.add(wait);
    if (this.#recurring.size > 0) this.#alarm.ring();
    this.#startChecks();
    return () => {
      waits.delete(wait);
      if (waits.size === 0) this.#waits.delete(slot);
    };
  }

  checkNow(): void {
    if (this.#isChecking) this.#alarm.ring();
    else this.#startChecks();
  }

  /** A test's clock stands still while the test waits for its workers. */
  get #isHeldByTest(): boolean {
    return testControlOf(this.#store).holdsWorkers;
  }

  get #hasWork(): boolean {
    return this.#waits.size > 0 && [...localWorkersOf(this.#store)].some((worker) => worker.state() !== 'closing');
  }

  #startChecks(): void {
    // The checks must not run in the handler's context, such as its transaction or span.
    if (!this.#isChecking && this.#hasWork) void this.#runInContext(() => this.#checkWhileWaiting());
  }

  async #checkWhileWaiting(): Promise<void> {
    this.#isChecking = true;
    for (let pauseMs = CHECK_MS_MIN; this.#hasWork;) {
      await this.#alarm.sleep(pauseMs);
      for (const slot of this.#waits.keys()) if (slot.holders === 0) this.#waits.delete(slot);
      // Claims and renewals report an unavailable store.
      const mayBackOff = await this.#check().catch(() => true);
      pauseMs = mayBackOff ? Math.min(2 * pauseMs, CHECK_MS_MAX) : CHECK_MS_MIN;
    }
    this.#isChecking = false;
  }

  /** @returns whether it has read the store and found nothing new */
  async #check(): Promise<boolean> {
    const nowMs = this.#clock.monotonicMs();
    for (const [key, atMs] of this.#recurring) if (nowMs - atMs > RECURRENCE_MS) this.#recurring.delete(key);
    const beforeMs = this.#recurring.size > 0 || this.#isHeldByTest ? Number.POSITIVE_INFINITY : nowMs - LONG_WAIT_MS;
    const search = new DeadlockSearch(this.#store, (slot) =>
      [...(this.#waits.get(slot) ?? [])].filter(({ sinceMs }) => sinceMs <= beforeMs).map(({ awaited }) => awaited),
    );
    const earlier = this.#foundAtMs;
    this.#foundAtMs = new Map();
    let mayBackOff = search.suspects.length > 0;
    for (const deadlock of await search.find()) {
      const jobs = this.#jobsToClaim(deadlock);
      if (jobs.length === 0) continue;
      const key = `${jobs[0]!.id} ${jobs[0]!.attempts}`;
      const foundAtMs = earlier.get(key) ?? nowMs;
      if (await this.#resolve(deadlock, jobs, nowMs - foundAtMs)) mayBackOff = false;
      else this.#foundAtMs.set(key, foundAtMs);
      if (!earlier.has(key)) mayBackOff = false;
    }
    return mayBackOff;
  }

  /** One ready job of each name, latest wait first. A name whose handlers wait would probably add another of those. */
  #jobsToClaim({ awaited, waiting }: Deadlock): JobDetail[] {
    const jobs = [...this.#waits.keys()].flatMap((slot) => awaited.get(slot) ?? []).reverse();
    // A wait has ended during the search.
    if (jobs.length < awaited.size) return [];
    const ready = Map.groupBy(
      jobs.filter(({ state }) => state === 'ready'),
      nameKey,
    );
    const waitingNames = new Set(waiting.map(nameKey));
    const others = [...ready].filter(([key]) => !waitingNames.has(key));
    return (others.length > 0 ? others : [...ready]).map(([, [first]]) => first!);
  }

  /** @returns whether a spare slot has got a job */
  async #resolve(deadlock: Deadlock, jobs: readonly JobDetail[], lastedMs: number): Promise<boolean> {
    const job = jobs[0]!;
    const isUrgent = this.#isHeldByTest || this.#recurring.has(nameKey(job));
    const overdueMs = lastedMs - (isUrgent ? 0 : await this.#patienceMs(deadlock, job));
    if (overdueMs < 0) return false;
    const isAtLimit = [...deadlock.awaited.keys()].filter(({ isSpare }) => isSpare).length >= SPARE_SLOTS_MAX;
    for (const each of isAtLimit ? [] : jobs) {
      // An ordered group holds a job back until its head has run.
      if (!(await this.#claim(each)) && !(await this.#claim(await readyGroupHead(this.#store, each)))) continue;
      this.#recurring.set(nameKey(each), this.#clock.monotonicMs());
      return true;
    }
    if (overdueMs >= UNRESOLVED_MS) await this.#warn(job, isAtLimit);
    return false;
  }

  async #claim(job: JobDetail | undefined): Promise<boolean> {
    return job !== undefined && ((await workersFor(this.#store, job)[0]?.claimSpare(job)) ?? false);
  }

  async #patienceMs({ waiting }: Deadlock, job: JobDetail): Promise<number> {
    const local = new Set(Array.from(localWorkersOf(this.#store), ({ name }) => name));
    const remote = presentWorkers(await this.#store.workers(), job.queue, this.#clock.now())
      .filter((worker) => !local.has(worker.name) && handlesName(worker, job.name))
      .map(({ name }) => name);
    if (remote.length === 0) return PATIENCE_MS.alone;
    const waitingNames = new Set(waiting.map(nameKey));
    const leases = (await this.#store.leases(LEASES_MAX)).filter(({ worker }) => remote.includes(worker));
    return leases.every((lease) => waitingNames.has(nameKey(lease))) ? PATIENCE_MS.replica : PATIENCE_MS.otherWorker;
  }

  async #warn(job: JobDetail, isAtLimit: boolean): Promise<void> {
    if ((await this.#store.queues([job.queue])).some(({ paused }) => paused !== undefined)) return;
    const obstacle = isAtLimit
      ? `${SPARE_SLOTS_MAX} spare slots are already held by handlers that wait too`
      : 'a limit or an ordered group keeps it from starting in a spare slot';
    const message =
      `Handlers that wait in waitFor() or watch() hold every slot that job ${job.id} (${job.queue}/${job.name}) ` +
      `could use. They depend on that job, and ${obstacle}. Use step.spawn(), which frees the slot while it waits, ` +
      'or give the awaited jobs a queue of their own.';
    warnOnce(this.#store, 'waiting handlers', message, nameKey(job));
  }
}

function nameKey({ queue, name }: Pick<JobDetail, 'queue' | 'name'>): string {
  return JSON.stringify([queue, name]);
}
