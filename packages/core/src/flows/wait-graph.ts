import type { JobDetail, JobId, JobStore } from '@holdfast/contract';
import { sortByDependencies } from './dependency-order.js';
import { orderedQueues } from './producer/ordered-queues.js';
import { isPostponed } from './start-check.js';
import { EntryLoader } from './storage/entry-loader.js';
import { isUnfinished, storedJobs } from './storage/flow-jobs.js';
import { parseTag } from './storage/flow-keys.js';
import { StoredFlow } from './storage/stored-flow.js';

/**
 * Which jobs wait for which, through ordered groups and dependencies. It reads each job once, so use it only briefly.
 */
export class WaitGraph {
  readonly #store: JobStore;
  readonly #loader: EntryLoader;
  readonly #otherWaitsOf: ((job: JobDetail) => Promise<JobId[]>) | undefined;
  readonly #waits = new Map<JobId, JobId[]>();

  constructor(store: JobStore, otherWaitsOf?: (job: JobDetail) => Promise<JobId[]>) {
    this.#store = store;
    this.#loader = new EntryLoader(store);
    this.#otherWaitsOf = otherWaitsOf;
  }

  /** Returns a cycle that these jobs lead to. Each of its jobs waits for the next, and the last is the first. */
  async findCycle(starts: readonly JobId[]): Promise<JobId[] | undefined> {
    const indexes = new Map(starts.map((id, index) => [id, index]));
    const indexOf = (id: JobId): number => indexes.get(id) ?? indexes.set(id, indexes.size).size - 1;
    const waits: number[][] = [];
    // The loop also visits the jobs that it adds.
    for (const id of indexes.keys()) {
      const awaited = this.#waits.get(id) ?? (await this.#awaitedBy(id));
      this.#waits.set(id, awaited);
      waits.push(awaited.map(indexOf));
    }
    const ids = [...indexes.keys()];
    return sortByDependencies(waits).cycle?.map((index) => ids[index]!);
  }

  async #awaitedBy(id: JobId): Promise<JobId[]> {
    const job = await this.#store.job(id);
    if (job === undefined) return [];
    const head = await headOfGroup(this.#store, job);
    const awaited =
      job.suspended || isPostponed(job)
        ? await dependenciesOf(this.#store, this.#loader, job)
        : await this.#otherWaitsOf?.(job);
    return [head, job.follows, ...(awaited ?? [])].flatMap((other) =>
      other === undefined || other === id ? [] : other,
    );
  }
}

/** Returns `undefined` unless the job is unfinished and in an ordered group. */
export async function headOfGroup(store: JobStore, job: JobDetail | undefined): Promise<JobId | undefined> {
  if (job?.group === undefined || !isUnfinished(job)) return undefined;
  const { queue, group } = job;
  if (!(await orderedQueues(store, [queue])).has(queue)) return undefined;
  return (await store.limitUsage([{ kind: 'group', queue, group }])).usage[0]?.head?.id;
}

async function dependenciesOf(store: JobStore, loader: EntryLoader, { noticeTag, queue }: JobDetail): Promise<JobId[]> {
  const { id = '', index = 0 } = parseTag(noticeTag) ?? {};
  const flow = await StoredFlow.find(loader, id);
  if (flow === undefined) return [];
  await flow.load([index]);
  const { after, jobId } = flow.member(index);
  await flow.load(after);
  const ids = after.map((dependency) => flow.member(dependency).jobId);
  // The jobs of a batch can be many, and a cycle through them needs an ordered group: theirs or the callback's.
  if (flow.head.kind === 'flow' || (await orderedQueues(store, [queue, ...flow.intake.queues])).size === 0) return ids;
  for await (const jobs of storedJobs(store, id)) {
    ids.push(...jobs.filter((job) => isUnfinished(job) && job.id !== jobId).map((job) => job.id));
  }
  return ids;
}
