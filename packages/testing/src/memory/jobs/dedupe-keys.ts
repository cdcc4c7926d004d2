import { isDuplicateInWindow, resolveKeyConflict, UNTIL_DELETED_MS } from '@holdfast/contract/internal';
import type { CheckedDedupe } from '@holdfast/contract/rules';
import type { MemoryJob } from './memory-job.js';

interface Window {
  readonly id: string;
  readonly number: number;
  readonly untilMs: number;
}

/** Implemented by JobTable. */
interface Jobs {
  readonly uncompleted: readonly MemoryJob[];
  find(id: string): MemoryJob | undefined;
}

/** How to handle an enqueue whose dedupe key is held. */
export type Conflict =
  | { readonly kind: 'duplicate'; readonly id: string; readonly state: MemoryJob['state'] }
  | { readonly kind: 'replace' | 'correct'; readonly job: MemoryJob }
  | { readonly kind: 'create' | 'follow' };

/** Tracks dedupe keys, which are held by unfinished jobs or by a window. */
export class DedupeKeys {
  readonly #windows = new Map<string, Window>();

  /**
   * Returns `undefined` if the key is free.
   * @param orderedGroup the new job's group, if that is ordered
   */
  conflict(
    jobs: Jobs,
    { queue, name }: { readonly queue: string; readonly name: string },
    dedupe: CheckedDedupe,
    wallMs: number,
    orderedGroup?: string,
  ): Conflict | undefined {
    const { key, onConflict, delayMsMax = Number.POSITIVE_INFINITY } = dedupe;
    const holders = holdersOf(jobs.uncompleted, queue, key);
    const holder = holders.findLast(({ state }) => state !== 'leased') ?? holders.at(-1);
    if (holder === undefined) {
      const window = this.#windows.get(nameOf(queue, key));
      if (window === undefined || window.untilMs <= wallMs) return undefined;
      const job = jobs.find(window.id);
      const state = job?.state ?? 'completed';
      const isDuplicate = isDuplicateInWindow(name, dedupe, { state, name: job?.shape.name });
      return isDuplicate ? { kind: 'duplicate', id: window.id, state } : undefined;
    }
    const { id, state, mark, group, suspended, debouncedSinceMs = wallMs } = holder;
    const isOverdueInGroup =
      group !== undefined && group === orderedGroup && !suspended && debouncedSinceMs + delayMsMax <= wallMs;
    const kind = resolveKeyConflict(onConflict, { isLeased: state === 'leased', mark, isOverdueInGroup });
    if (kind === 'duplicate') return { kind, id, state };
    return kind === 'replace' || kind === 'correct' ? { kind, job: holder } : { kind };
  }

  holder(jobs: Jobs, queue: string, key: string, wallMs: number): string | undefined {
    const marked = holdersOf(jobs.uncompleted, queue, key).find(({ mark }) => mark !== undefined);
    if (marked !== undefined) return marked.id;
    const conflict = this.conflict(jobs, { queue, name: '' }, { key, onConflict: 'keep', forMs: 0 }, wallMs);
    return conflict?.kind === 'duplicate' ? conflict.id : undefined;
  }

  /** Gives the job its key. An expired window ends for good, even if the clock is set back. */
  take(job: MemoryJob): void {
    if (job.dedupe === undefined) return;
    const { id, number, shape } = job;
    const { key, until, untilMs } = job.dedupe;
    const name = nameOf(shape.queue, key);
    job.holdsKey = until === undefined;
    if (!job.holdsKey)
      this.#windows.set(name, { id, number, untilMs: until === 'deleted' ? UNTIL_DELETED_MS : untilMs });
    else if ((this.#windows.get(name)?.untilMs ?? 0) <= job.enqueuedAtMs) this.#windows.delete(name);
  }

  /** Starts the window of a completed job. Of two windows for one key, the later end wins, then the newer job. */
  completed(job: MemoryJob, wallMs: number): void {
    if (!job.holdsKey || job.dedupe === undefined) return;
    job.holdsKey = false;
    const { key, untilMs } = job.dedupe;
    const name = nameOf(job.shape.queue, key);
    const other = this.#windows.get(name);
    const isLater = other === undefined || (untilMs - other.untilMs || job.number - other.number) > 0;
    if (untilMs > wallMs && isLater) this.#windows.set(name, { id: job.id, number: job.number, untilMs });
  }

  forgetWindows(): void {
    this.#windows.clear();
  }

  /** Call when retention deletes a job. */
  forgotten(job: MemoryJob): void {
    if (job.dedupe?.until === 'deleted') this.free(job);
  }

  died(job: MemoryJob): void {
    if (job.dedupe?.until === undefined) this.free(job);
  }

  /** Releases the key of a job that is cancelled, removed or transferred. */
  free(job: MemoryJob): void {
    if (job.dedupe === undefined || job.dedupe.until === 'windowEnd') return;
    job.holdsKey = false;
    delete job.debouncedSinceMs;
    const name = nameOf(job.shape.queue, job.dedupe.key);
    if (this.#windows.get(name)?.id === job.id) this.#windows.delete(name);
  }
}

/** Returns the earlier holder of its key that a suspended follower waits for. */
export function followedJob(jobs: readonly MemoryJob[], follower: MemoryJob): MemoryJob | undefined {
  const { suspended, holdsKey, dedupe, shape } = follower;
  if (!suspended || !holdsKey || dedupe === undefined) return undefined;
  return holdersOf(jobs, shape.queue, dedupe.key).findLast(({ number }) => number < follower.number);
}

/** Returns the followers that have nothing left to wait for. */
export function followersToResume(jobs: readonly MemoryJob[]): MemoryJob[] {
  return jobs.filter((job) => job.suspended && job.dedupe !== undefined && followedJob(jobs, job) === undefined);
}

export function holdersOf(jobs: readonly MemoryJob[], queue: string, key: string): MemoryJob[] {
  return jobs.filter((job) => job.holdsKey && job.shape.queue === queue && job.dedupe?.key === key);
}

export function supersedes(newer: MemoryJob, { number, shape, dedupe }: MemoryJob): boolean {
  const hasKey = dedupe !== undefined && newer.dedupe?.key === dedupe.key && newer.shape.queue === shape.queue;
  return hasKey && newer.number > number && newer.state !== 'cancelled';
}

/** Call when a job is deleted. See `RunMeta.superseded`. */
export function recordSuperseded(jobs: readonly MemoryJob[], deleted: MemoryJob): void {
  if (deleted.state !== 'completed' || deleted.dedupe === undefined) return;
  for (const job of jobs)
    if (job.state === 'dead' && supersedes(deleted, job)) job.runMeta = { ...job.runMeta, superseded: true };
}

function nameOf(queue: string, key: string): string {
  return JSON.stringify([queue, key]);
}
