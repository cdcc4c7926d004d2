import type { JobDetail, JobStore } from '@holdfast/contract';
import type { Awaited } from '@holdfast/contract/internal';
import { type LocalWorker, localWorkersOf } from '../attempts/ended-attempts.js';
import { handlesName } from '../present-workers.js';
import { awaitedJobs } from './awaited-jobs.js';
import type { Slot } from './slot.js';
import type { FullSlots } from './slots.js';

const READS_PER_SLOT_MAX = 20;

/** Handlers that all wait for each other, or for jobs that need one of their slots. */
export interface Deadlock {
  /** The job that each slot's handler waits for. At least one is ready. */
  readonly awaited: ReadonlyMap<Slot, JobDetail>;
  /** The jobs of those handlers. */
  readonly waiting: readonly Pick<JobDetail, 'queue' | 'name'>[];
}

/** A job that cannot end until one of `behind` has finished. */
interface Blocked {
  readonly job: JobDetail;
  readonly behind: readonly Slot[];
}

/** The workers of this process that would run a job if they had a free slot. */
export function workersFor(store: JobStore, { queue, name }: JobDetail): LocalWorker[] {
  return [...localWorkersOf(store)].filter(
    (worker) => worker.state() === 'claiming' && worker.queues.includes(queue) && handlesName(worker, name),
  );
}

/** One search through the workers that this process runs on a store. A chain of waits can pass through several. */
export class DeadlockSearch {
  readonly #store: JobStore;
  readonly #awaitedBy: (slot: Slot) => readonly Awaited[];
  readonly #full = new Map<LocalWorker, readonly FullSlots[]>();
  /** The sets of slots in which every handler waits. Without one, `find` has nothing to read. */
  readonly suspects: readonly (readonly Slot[])[];

  constructor(store: JobStore, awaitedBy: (slot: Slot) => readonly Awaited[]) {
    this.#store = store;
    this.#awaitedBy = awaitedBy;
    for (const worker of localWorkersOf(store)) {
      if (worker.state() === 'claiming') this.#full.set(worker, worker.fullSlots());
    }
    const all = [...this.#full.values()].flat().map(({ slots }) => slots);
    this.suspects = all.filter((slots) => slots.every((slot) => awaitedBy(slot).length > 0));
  }

  async find(): Promise<Deadlock[]> {
    const found: Deadlock[] = [];
    for (const slots of this.suspects) {
      if (found.some(({ awaited }) => slots.every((slot) => awaited.has(slot)))) continue;
      const blocked = [...((await this.#follow(slots)) ?? [])];
      // Otherwise these handlers only wait for a deadlock of others, which is resolved there.
      const isCycle = blocked.some(([, { job, behind }]) => job.state === 'ready' && behind.includes(slots[0]!));
      if (!isCycle) continue;
      const awaited = new Map(blocked.map(([slot, { job }]) => [slot, job]));
      const waiting = this.#runs.filter(({ slot }) => awaited.has(slot)).map(({ leased }) => leased);
      found.push({ awaited, waiting });
    }
    return found;
  }

  get #runs() {
    return [...localWorkersOf(this.#store)].flatMap(({ runs }) => [...runs]);
  }

  /** Follows the waits from these slots to all that they depend on. Returns `undefined` if one of them can finish. */
  async #follow(from: readonly Slot[]): Promise<Map<Slot, Blocked> | undefined> {
    const reached = new Set(from);
    const all = new Map<Slot, Blocked>();
    // The loop also visits the slots that it adds.
    for (const slot of reached) {
      const blocked = await this.#findBlocked(slot);
      if (blocked === undefined) return undefined;
      all.set(slot, blocked);
      for (const other of blocked.behind) reached.add(other);
    }
    return all;
  }

  async #findBlocked(slot: Slot): Promise<Blocked | undefined> {
    let reads = 0;
    for (const awaited of this.#awaitedBy(slot)) {
      for await (const job of awaitedJobs(this.#store, awaited)) {
        const behind = this.#slotsAhead(job);
        if (behind.length > 0) return { job, behind };
        if (++reads === READS_PER_SLOT_MAX) return undefined;
      }
    }
    return undefined;
  }

  /** The slot in which a job runs, or the slots of which a ready job needs one. */
  #slotsAhead(job: JobDetail): readonly Slot[] {
    if (job.state === 'leased')
      return this.#runs.filter(({ token }) => token === job.lease?.token).map(({ slot }) => slot);
    if (job.state !== 'ready') return [];
    const needed = workersFor(this.#store, job).map((worker) =>
      this.#full.get(worker)?.find(({ name }) => name === job.name || name === undefined),
    );
    return needed.every((full) => full !== undefined) ? needed.flatMap(({ slots }) => slots) : [];
  }
}
