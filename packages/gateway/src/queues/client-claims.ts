import type { ClaimRequest, Clock, JobStore, LeasedJob, WorkerSummary } from '@holdfast/contract';
import { describedValue, isGatewayClient } from '@holdfast/contract/internal';
import { LruMap, type RemoteWorkers, warnOnce } from '@holdfast/core/internal';
import type { GatewayQueue, GatewayQueues } from './gateway-queues.js';

/** How old the knowledge of the application's workers may be before a claim, and before a job is delivered. */
const AGE_MS_MAX = { claim: 10_000, delivery: 100 };
const QUEUES_MAX = 10_000;

/** The jobs that the application handles in some queues. Without `names`, it handles all of them. */
export type Handled = Pick<WorkerSummary, 'queues' | 'names'>;
export type ClaimedNames = Pick<ClaimRequest, 'names' | 'exceptNames'>;

interface Parts {
  readonly store: JobStore;
  readonly clock: Clock;
  readonly workers: RemoteWorkers;
  readonly queues: GatewayQueues;
}

/**
 * Claims jobs for clients. In a queue without `names`, it leaves out the names that the application handles: those of
 * the host's processors, and those of every worker that the store has listed. A name is not forgotten when its worker
 * stops, or clients would take its jobs during each restart.
 */
export class ClientClaims {
  /** Changes whenever a result of `namesOf` may have changed. */
  version = 0;
  readonly #parts: Parts;
  readonly #processors: () => readonly Handled[];
  readonly #handled = new LruMap<string, readonly string[] | 'all'>(QUEUES_MAX);
  #read: { readonly atMs: number; readonly done: Promise<void> } | undefined;

  constructor(parts: Parts, processors: () => readonly Handled[]) {
    this.#parts = parts;
    this.#processors = processors;
  }

  /** Call it before `namesOf`. Reads the store only if the previous read began more than `ageMsMax` ago. */
  refresh(ageMsMax = AGE_MS_MAX.claim): Promise<void> {
    const atMs = this.#parts.clock.monotonicMs();
    if (this.#read === undefined || atMs - this.#read.atMs > ageMsMax) {
      const done = this.#readWorkers();
      this.#read = { atMs, done };
      done.catch(() => {
        this.#read = undefined;
      });
    }
    return this.#read.done;
  }

  /** What clients may claim from a queue, or `undefined` for nothing. */
  namesOf({ name, options: { names } }: GatewayQueue): ClaimedNames | undefined {
    if (names !== undefined) return { names };
    const exceptNames = this.#handled.get(name);
    if (exceptNames !== 'all') return exceptNames === undefined ? {} : { exceptNames };
    const message =
      `The gateway's clients receive no jobs from the queue ${describedValue(name)}, because a processor or worker ` +
      "handles all of its job names. To share the queue, list the clients' jobs in the gateway's option names.";
    warnOnce(this.#parts.store, 'gateway names', message);
    return undefined;
  }

  /** Like `RemoteWorkers.claim`, but hands back the jobs of a worker that has started during the claim. */
  async claim(request: ClaimRequest, maxReceiveCount?: number): Promise<LeasedJob[]> {
    const { workers } = this.#parts;
    const jobs = await workers.claim(request, maxReceiveCount);
    if (jobs.length === 0 || request.names !== undefined) return jobs;
    // If the store cannot list its workers now, what was known before still applies.
    await this.refresh(AGE_MS_MAX.delivery).catch(() => {});
    const isHandled = ({ queue, name }: LeasedJob): boolean => {
      const handled = this.#handled.get(queue) ?? [];
      return handled === 'all' || handled.includes(name);
    };
    await workers.release(jobs.filter(isHandled));
    return jobs.filter((job) => !isHandled(job));
  }

  async #readWorkers(): Promise<void> {
    for (const handled of this.#processors()) this.#add(handled);
    for (const worker of await this.#parts.store.workers()) if (!isGatewayClient(worker.name)) this.#add(worker);
  }

  #add({ queues, names }: Handled): void {
    for (const queue of queues) {
      const known = this.#handled.get(queue) ?? [];
      if (known === 'all' || names?.every((name) => known.includes(name)) || !this.#parts.queues.get(queue)) continue;
      this.#handled.set(queue, names === undefined ? 'all' : Object.freeze([...new Set([...known, ...names])]), 1);
      this.version++;
    }
  }
}
