import type { ClaimRequest, LeasedJob } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { runJob } from '../attempts/run-job.js';
import type { RunningJob } from '../attempts/running-job.js';
import { type ChunkParts, WaitingChunk } from '../chunks/waiting-chunk.js';
import type { ChunkPlan } from '../handlers/handler-plan.js';
import type { WorkerPlan } from '../worker-options.js';
import { Slot } from './slot.js';
import type { Slots } from './slots.js';

/** One attempt alone is too few, because that one can fail for another reason. */
const LAST_ATTEMPTS_ALONE = 3;
/** A job with many attempts, or with no limit, must not fail beside a bad one for ever. */
const ALONE_FROM_ATTEMPT = 20;

/** A worker's leases must fit into one renewal call, including those that a pending claim may add. */
const RUNS_MAX = STORE_LIMITS.settleItemsMax - STORE_LIMITS.claimJobsMax;

/** Jobs that a worker counts together: those of a name with chunks or a concurrency, or those of all other names. */
export interface Lane {
  readonly name: string | undefined;
  readonly concurrency: number;
  readonly chunk: ChunkPlan | undefined;
  /** The chunk that its next job joins, if that has space. */
  filling?: WaitingChunk;
  /** Set if the lane's last claim returned a job that must run alone. The next asks for only one job per slot. */
  claimsSingly?: boolean;
}

/** What one claim asks for. Any mix of `limit` jobs from these lanes can start. */
export interface Demand {
  readonly lanes: readonly Lane[];
  readonly limit: number;
  /** Set if the claim is for one spare slot, which only jobs of this queue and name may take. */
  readonly spareFor?: Pick<LeasedJob, 'queue' | 'name'>;
}

interface LaneParts extends ChunkParts {
  readonly createRun: (job: LeasedJob, nowMs: number) => RunningJob;
}

type ClaimNames = Pick<ClaimRequest, 'names' | 'exceptNames'>;

/** Decides how many jobs of which names a worker can take, and gives each claimed job a slot. */
export class Lanes {
  readonly all: readonly Lane[];
  readonly #plan: WorkerPlan;
  readonly #slots: Slots;
  readonly #parts: LaneParts;
  readonly #named = new Map<string, Lane>();
  readonly #others: Lane = { name: undefined, concurrency: Number.POSITIVE_INFINITY, chunk: undefined };
  readonly #waiting = new Set<WaitingChunk>();

  constructor(plan: WorkerPlan, parts: LaneParts) {
    this.#plan = plan;
    this.#slots = parts.slots;
    this.#parts = parts;
    for (const name of [...plan.chunks.keys(), ...plan.concurrencyByName.keys()]) {
      const concurrency = plan.concurrencyByName.get(name) ?? Number.POSITIVE_INFINITY;
      this.#named.set(name, { name, concurrency, chunk: plan.chunks.get(name) });
    }
    this.all = [...this.#named.values(), ...(plan.names?.length === this.#named.size ? [] : [this.#others])];
  }

  /** Whether every job takes one slot, whatever its name. */
  get isUniform(): boolean {
    return this.#named.size === 0;
  }

  /** The number of jobs that the worker can run at once. */
  get capacity(): number {
    const { concurrency } = this.#slots;
    const inChunks = this.all.map((lane) => Math.min(lane.concurrency, concurrency) * ((lane.chunk?.size ?? 1) - 1));
    return concurrency + Math.max(...inChunks);
  }

  of({ name }: Pick<LeasedJob, 'name'>): Lane {
    return this.#named.get(name) ?? this.#others;
  }

  /** The largest claim for those of the lanes that can take a job, given `free` slots. Its limit is 0 if none can. */
  demand(free: number, from = this.all): Demand {
    const lanes = from.filter((lane) => this.#space(lane, free) > 0);
    if (lanes.length === 0) return { lanes, limit: 0 };
    // Each job of a mixed claim may need its own slot.
    const mixed = lanes.length > 1 && free > 0 ? [free] : [];
    const renewable = RUNS_MAX - this.#slots.runs.size;
    const spaces = lanes.map((lane) => this.#space(lane, free));
    return { lanes, limit: Math.min(this.#plan.store.capabilities.claimJobsMax, renewable, ...mixed, ...spaces) };
  }

  spareDemand(spareFor: Pick<LeasedJob, 'queue' | 'name'>): Demand {
    const lane = this.of(spareFor);
    const size = lane.claimsSingly ? 1 : (lane.chunk?.size ?? 1);
    const limit = Math.min(this.#plan.store.capabilities.claimJobsMax, RUNS_MAX - this.#slots.runs.size, size);
    return { lanes: [lane], limit, spareFor };
  }

  /** Whether a pending claim still asks for the right lanes, and for no more jobs than can start. */
  isCurrent({ lanes, limit }: Demand): boolean {
    const now = this.demand(this.#slots.free);
    return now.limit >= limit && now.lanes.length === lanes.length && now.lanes.every((lane) => lanes.includes(lane));
  }

  /**
   * A claim for several lanes is only as large as the smallest allows. If it comes back full, each lane that received a
   * job takes more. The remaining lanes follow if the backlog of a limited name may be hiding their jobs.
   * @returns the lanes of each further claim
   */
  followUps({ lanes, limit }: Demand, jobs: readonly LeasedJob[]): (readonly Lane[])[] {
    if (lanes.length === 1 || jobs.length < limit) return [];
    const served = [...new Set(jobs.map((job) => this.of(job)))];
    const hidden = served.some(({ concurrency }) => Number.isFinite(concurrency)) ? lanes : [];
    return [...served.map((lane) => [lane]), hidden.filter((lane) => !served.includes(lane))];
  }

  namesOf({ lanes, spareFor }: Demand): ClaimNames {
    if (spareFor !== undefined) return { names: [spareFor.name] };
    const { names } = this.#plan;
    if (lanes.length === this.all.length) return names === undefined ? {} : { names };
    if (!lanes.includes(this.#others)) return { names: lanes.map(({ name }) => name!) };
    const exceptNames = this.all.filter((lane) => !lanes.includes(lane)).map(({ name }) => name!);
    return names === undefined ? { exceptNames } : { names: names.filter((name) => !exceptNames.includes(name)) };
  }

  /**
   * Queues the jobs to start, or adds them to chunks. Call `scheduleChunks` afterwards.
   * @param isSpare Whether they get one slot, whatever is free.
   * @returns the jobs for which there is no slot
   */
  admit(jobs: readonly LeasedJob[], isSpare = false): LeasedJob[] {
    const excess: LeasedJob[] = [];
    let free = isSpare ? 1 : this.#slots.free;
    const nowMs = this.#plan.clock.monotonicMs();
    if (!this.isUniform) for (const job of jobs) this.of(job).claimsSingly = false;
    for (const job of jobs) {
      const lane = this.of(job);
      const isAlone = lane.chunk === undefined || this.#runsAlone(job);
      lane.claimsSingly ||= isAlone;
      // The worker may have been paused during the claim.
      if (this.#slots.concurrency === 0) excess.push(job);
      else if (!isAlone && lane.filling?.space) lane.filling.add(this.#parts.createRun(job, nowMs));
      else if ((isSpare ? free : this.#freeSlots(lane, free)) <= 0) excess.push(job);
      else {
        free--;
        this.#takeSlot(lane, new Slot(lane.name, isSpare), this.#parts.createRun(job, nowMs), isAlone);
      }
    }
    return excess;
  }

  /** Starts the chunks that are full or due, and sets the timers of the others. */
  scheduleChunks(): void {
    for (const chunk of this.#waiting) chunk.schedule();
  }

  /** Takes out the matching runs whose handlers have not started. The caller must end them. */
  withdraw(matches: (run: RunningJob) => boolean): RunningJob[] {
    const ofChunks = [...this.#waiting].flatMap((chunk) => chunk.withdraw(matches));
    return [...this.#parts.starts.withdraw(matches), ...ofChunks];
  }

  /** Another job in the chunk may have caused the earlier failures, so a job runs alone when its end is near. */
  #runsAlone(job: LeasedJob): boolean {
    const { attempt, maxAttempts, runMeta } = job;
    const { suspects } = this.#parts.runParts;
    if (attempt === 1) return false;
    const attemptsLeft = (maxAttempts ?? Number.POSITIVE_INFINITY) - attempt + 1;
    if (attemptsLeft <= 1 || suspects.isSuspect(job)) return true;
    if (runMeta?.aloneFromMs !== undefined && this.#plan.clock.now() >= runMeta.aloneFromMs) return true;
    // Crashes also raise the attempt number, but say nothing about a chunk whose jobs have run since.
    return (attemptsLeft <= LAST_ATTEMPTS_ALONE || attempt >= ALONE_FROM_ATTEMPT) && !suspects.hasRecovered(job);
  }

  #takeSlot(lane: Lane, slot: Slot, run: RunningJob, isAlone: boolean): void {
    if (lane.chunk === undefined) {
      this.#slots.begin(run, slot);
      this.#parts.runParts.leases.watch();
      this.#parts.starts.add({ name: run.leased.name, run, call: (nowMs) => this.#start(run, nowMs) });
      return;
    }
    const plan = isAlone ? { ...lane.chunk, size: 1 } : lane.chunk;
    const chunk = new WaitingChunk(plan, slot, this.#parts, () => this.#waiting.delete(chunk));
    this.#waiting.add(chunk);
    if (!isAlone) lane.filling = chunk;
    chunk.add(run);
  }

  #start(run: RunningJob, nowMs: number): void {
    run.slot.isWaiting = false;
    run.startedAtMs = nowMs;
    runJob(run, this.#parts.runParts);
  }

  #freeSlots({ name, concurrency }: Lane, free: number): number {
    return name === undefined ? free : Math.min(free, concurrency - this.#slots.takenBy(name));
  }

  /**
   * How many jobs a lane can take: enough for its free slots or for its waiting chunk, whichever is more. A claim for
   * their sum would not fit if that chunk started meanwhile.
   */
  #space(lane: Lane, free: number): number {
    const slots = this.#freeSlots(lane, free);
    if (lane.chunk === undefined || lane.claimsSingly) return slots;
    return Math.max(slots * lane.chunk.size, lane.filling?.space ?? 0);
  }
}
