import type { Clock, LeaseToken } from '@holdfast/contract';
import { waitingChunksOf } from '@holdfast/contract/internal';
import { type RunParts, runJob } from '../attempts/run-job.js';
import type { RunningJob } from '../attempts/running-job.js';
import type { HandlerStarts } from '../claiming/handler-starts.js';
import type { Slot } from '../claiming/slot.js';
import type { Slots } from '../claiming/slots.js';
import type { ChunkPlan } from '../handlers/handler-plan.js';
import { ChunkCall } from './chunk-call.js';

/** After a longer wait, a chunk renews its leases first. Not every store reports a cancellation by another process. */
const UNCHECKED_WAIT_MS = 100;

export interface ChunkParts {
  readonly slots: Slots;
  readonly starts: HandlerStarts;
  readonly runParts: RunParts;
  /** Called when a chunk has waited long enough. It must lead to a call of `schedule`. */
  readonly onDue: () => void;
}

/** Collects leased jobs for one handler call. It has its slot from the first job on, so it can always start on time. */
export class WaitingChunk {
  readonly slot: Slot;
  readonly #plan: ChunkPlan;
  readonly #slots: Slots;
  readonly #starts: HandlerStarts;
  readonly #parts: RunParts;
  readonly #onDue: () => void;
  readonly #onEnded: () => void;
  readonly #runs = new Set<RunningJob>();
  readonly #createdAtMs: number;
  #timer: ReturnType<Clock['setTimer']> | undefined;
  #isDue = false;
  #isClosed = false;

  /** @param onEnded called when no job waits any more */
  constructor(plan: ChunkPlan, slot: Slot, { slots, starts, runParts, onDue }: ChunkParts, onEnded: () => void) {
    this.slot = slot;
    this.#plan = plan;
    this.#slots = slots;
    this.#starts = starts;
    this.#parts = runParts;
    this.#onDue = onDue;
    this.#onEnded = onEnded;
    this.#createdAtMs = runParts.clock.monotonicMs();
  }

  /** How many more jobs can join. */
  get space(): number {
    return this.#isClosed ? 0 : this.#plan.size - this.#runs.size;
  }

  get tokens(): LeaseToken[] {
    return [...this.#runs].map(({ token }) => token);
  }

  add(run: RunningJob): void {
    this.#runs.add(run);
    this.#slots.begin(run, this.slot);
    this.#parts.leases.watch();
  }

  /** Starts the chunk if it is full or due, and otherwise when it becomes due. */
  schedule(): void {
    const restMs = this.#plan.waitMs - this.#waitedMs;
    if (this.space === 0 || this.#isDue || restMs <= 0) this.start();
    else if (this.#timer === undefined) {
      this.#timer = this.#parts.clock.setTimer(restMs, () => {
        this.#isDue = true;
        this.#onDue();
      });
      waitingChunksOf(this.#parts.store).add(this);
    }
  }

  start(): void {
    if (this.#isClosed) return;
    this.#close();
    const call = (): void => this.#starts.add({ name: this.slot.name!, call: (nowMs) => this.#call(nowMs) });
    if (this.#waitedMs <= UNCHECKED_WAIT_MS) call();
    // The periodic renewal reports a failure of the store.
    else void this.#parts.leases.extend([...this.#runs]).then(call, call);
  }

  withdraw(matches: (run: RunningJob) => boolean): RunningJob[] {
    const withdrawn = [...this.#runs].filter(matches);
    for (const run of withdrawn) this.#runs.delete(run);
    if (this.#runs.size === 0) {
      this.#close();
      this.#onEnded();
    }
    return withdrawn;
  }

  get #waitedMs(): number {
    return this.#parts.clock.monotonicMs() - this.#createdAtMs;
  }

  #close(): void {
    this.#isClosed = true;
    if (this.#timer !== undefined) this.#parts.clock.clearTimer(this.#timer);
    waitingChunksOf(this.#parts.store).delete(this);
    // A pending claim may have asked for jobs to fill this chunk, so the claim loop must check its size again.
    this.#slots.wake();
  }

  #call(nowMs: number): void {
    const runs = [...this.#runs];
    this.#runs.clear();
    this.#onEnded();
    this.slot.isWaiting = false;
    const chunk = new ChunkCall(runs, this.#plan.handler, this.#parts);
    for (const run of runs) {
      run.chunk = chunk;
      run.startedAtMs = nowMs;
      runJob(run, this.#parts);
    }
  }
}
