import type { CallFailed, EnqueueCalled, EnqueueReturned, PayloadSeen, RequestedJob } from './history-event.js';
import { JobHistory } from './job-history.js';
import type { Ledger } from './ledger.js';

/** A job's visible fields other than its payload. */
type Shown = Pick<RequestedJob, 'queue' | 'priority' | 'maxAttempts'>;

/** Checks enqueues: confirmed jobs exist, rejected ones do not, and no job appears without an enqueue. */
export class EnqueueCheck {
  readonly #ledger: Ledger;
  /** The jobs of calls with an unknown outcome, which the next open resolves. */
  #unresolved = new Map<number, JobHistory[]>();
  readonly #jobsOf = new Map<number, JobHistory[]>();
  /** For each call, the highest ID number returned before the call was made. */
  readonly #idsBefore = new Map<number, number>();

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  called(event: EnqueueCalled): void {
    const { byKey, live, calls } = this.#ledger;
    calls.set(event.call, event);
    this.#idsBefore.set(event.call, this.#ledger.lastIdNumber);
    const jobs = event.jobs.map((requested) => new JobHistory(requested, event.call, event.wallMs));
    for (const job of jobs) {
      job.unknownClaims = this.#ledger.unknownClaimsOf(job.requested.queue);
      byKey.set(job.requested.key, job);
      live.add(job);
    }
    this.#jobsOf.set(event.call, jobs);
  }

  returned(event: EnqueueReturned): void {
    const ledger = this.#ledger;
    const call = ledger.takeCall(event.call, 'enqueue');
    if (call === undefined) return;
    ledger.prove(call);
    const jobs = this.#jobsOf.get(event.call) ?? [];
    const before = this.#idsBefore.get(event.call) ?? -1;
    this.#forget(event.call);
    if (event.ids.length !== jobs.length)
      ledger.violated('accurate errors', `call ${event.call} returned the wrong number of IDs`);
    for (const [index, job] of jobs.entries()) {
      const id = event.ids[index] ?? '';
      if (ledger.byId.get(id) !== job && ledger.byId.has(id)) ledger.violated('ids', `${id} was issued twice`);
      ledger.give(job, id);
      const number = idNumber(id);
      if (number <= before) ledger.violated('ids', `${id} is not above the IDs returned before its enqueue`);
      ledger.lastIdNumber = Math.max(ledger.lastIdNumber, number);
      job.enqueue = 'ok';
      ledger.report.enqueued++;
    }
  }

  failed(event: CallFailed): void {
    const jobs = this.#jobsOf.get(event.call) ?? [];
    if (event.outcome === 'unknown') this.#markUnknown(event.call);
    this.#forget(event.call);
    if (event.outcome === 'unknown') return;
    for (const job of jobs) {
      job.enqueue = 'rejected';
      this.#ledger.live.delete(job);
      this.#ledger.report.rejected++;
      if (job.visible) this.#ledger.violated('accurate errors', `${job} was rejected and had been delivered`);
    }
  }

  /** The process has ended, so its pending calls have an unknown outcome. */
  ended(): void {
    for (const call of [...this.#jobsOf.keys()]) this.#markUnknown(call);
  }

  /** Checks a job that was listed or delivered. Returns its history, or `undefined` if it was never enqueued. */
  meet(id: string, seen: PayloadSeen | undefined, shown: Shown): JobHistory | undefined {
    const ledger = this.#ledger;
    const known = ledger.byId.get(id);
    const job = known ?? (seen === undefined ? undefined : ledger.byKey.get(seen.key));
    if (job === undefined) {
      ledger.violated('no phantom', `${id} (${seen?.key ?? 'payload not shown'}) was never enqueued`);
      return undefined;
    }
    if (job.id !== id) ledger.give(job, id);
    if (!matches(job, seen, shown)) ledger.violated('no phantom', `${job} differs from what was enqueued`);
    if (job.enqueue === 'rejected') ledger.violated('accurate errors', `${job} was rejected but exists`);
    if (job.absent) ledger.violated('accurate errors', `${job} was absent after an open but exists now`);
    job.visible = true;
    return job;
  }

  /** Call this after all of an open's rows. Checks that each enqueue was stored completely or not at all. */
  resolveUnknown(): void {
    const { report, live } = this.#ledger;
    for (const [call, jobs] of this.#unresolved) {
      const found = jobs.filter((job) => job.visible).length;
      if (found > 0 && found < jobs.length) {
        this.#ledger.violated('atomic commits', `only ${found} of the ${jobs.length} jobs of call ${call} exist`);
      }
      report.unknownFound += found;
      report.unknownAbsent += jobs.length - found;
      for (const job of jobs) {
        if (job.visible) continue;
        job.absent = true;
        live.delete(job);
      }
    }
    this.#unresolved = new Map();
  }

  #markUnknown(call: number): void {
    this.#unresolved.set(call, this.#jobsOf.get(call) ?? []);
    this.#forget(call);
  }

  #forget(call: number): void {
    this.#jobsOf.delete(call);
    this.#idsBefore.delete(call);
  }
}

function matches(job: JobHistory, seen: PayloadSeen | undefined, shown: Shown): boolean {
  const { requested } = job;
  if (seen !== undefined && (seen.key !== requested.key || seen.hash !== requested.hash)) return false;
  return (
    shown.queue === requested.queue &&
    shown.priority === requested.priority &&
    shown.maxAttempts === requested.maxAttempts
  );
}

function idNumber(id: string): number {
  return Number.parseInt(id.slice(id.indexOf('-') + 1), 36);
}
