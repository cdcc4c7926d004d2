import type { HoldfastError } from '@holdfast/contract';
import { STATE } from '../../state/jobs/job-state.js';
import { OUTCOME, type PerJobResults } from '../../state/records/enqueue-result.js';
import type { EnqueueResult, RejectedJobs } from '../engine-calls.js';

const NO_FLAGS = new Uint8Array(0);
const ONE_READY = new Uint8Array(1);

/** Collects the result of an enqueue whose jobs may be deduplicated, repeated or rejected. */
export class BatchResults implements PerJobResults {
  readonly ids: Float64Array;
  readonly states: Uint8Array;
  readonly outcomes: Uint8Array;
  /** Slots of the jobs that were replaced. */
  readonly replaced: number[] = [];
  readonly rejected: RejectedJobs[] = [];

  constructor(jobs: number) {
    this.ids = new Float64Array(jobs);
    this.states = new Uint8Array(jobs);
    this.outcomes = new Uint8Array(jobs);
  }

  /** The error of all jobs, if they were rejected for one reason. */
  get commonError(): HoldfastError | undefined {
    const [first] = this.rejected;
    return first?.from === 0 && first.to === this.ids.length ? first.error : undefined;
  }

  /** Ranges must be rejected in ascending order. */
  reject(from: number, to: number, error: HoldfastError): void {
    const last = this.rejected.at(-1);
    if (last?.to === from && last.error === error) this.rejected[this.rejected.length - 1] = { ...last, to };
    else this.rejected.push({ from, to, error });
  }

  /** Gives the jobs from `from` on the result of an earlier call. */
  repeat(from: number, { firstId, scheduled, each }: EnqueueResult): void {
    if (each !== undefined) {
      this.ids.set(each.ids, from);
      this.states.set(each.states, from);
      this.outcomes.set(each.outcomes, from);
      return;
    }
    for (let index = 0; index < scheduled.length; index++) {
      this.ids[from + index] = firstId + index;
      this.states[from + index] = scheduled[index] === 1 ? STATE.scheduled : STATE.ready;
    }
  }

  all(): EnqueueResult {
    const { rejected } = this;
    const result = this.of(0, this.ids.length);
    return rejected.length === 0 ? result : { ...result, rejected };
  }

  /** The result of a range of jobs, in the short form if possible. */
  of(from: number, to: number): EnqueueResult {
    const { ids, states, outcomes } = this;
    const firstId = ids[from]!;
    for (let at = from; at < to; at++) {
      if (outcomes[at] === OUTCOME.created && ids[at] === firstId + at - from) continue;
      const each = { ids: ids.slice(from, to), states: states.slice(from, to), outcomes: outcomes.slice(from, to) };
      return { firstId: 0, scheduled: NO_FLAGS, each };
    }
    if (to === from + 1 && states[from] === STATE.ready) return { firstId, scheduled: ONE_READY };
    const scheduled = new Uint8Array(to - from);
    for (let at = from; at < to; at++) if (states[at] === STATE.scheduled) scheduled[at - from] = 1;
    return { firstId, scheduled };
  }
}
