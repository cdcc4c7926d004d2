/** Random commits with suspended jobs, notice tags and decisions, and the comparable form of notices. */
import type { CommitJob, Decision, Entry, JobId, JobStore, NewJob } from '@holdfast/contract';
import {
  type CancelNotice,
  DEATHS_NAMESPACE,
  LISTENED_EVENTS,
  listenerEntry,
  NOTICES_NAMESPACE,
  parseDeath,
} from '@holdfast/contract/internal';
import type { SeededRandom } from '@holdfast/testing';
import { between, picks, QUEUES } from './random-values.js';

export interface FlowCommit {
  readonly type: 'flowCommit';
  /** A job's `noticeTag` only says that it has one. It gets a unique tag when it is committed. */
  readonly jobs: readonly CommitJob[];
  /** Picks among the jobs that were stored suspended, and then among all jobs. */
  readonly decide: readonly { readonly pick: number; readonly to: Decision['to'] }[];
  readonly cancel: readonly number[];
  readonly deletesNotices: boolean;
  /** The queue for which it records listeners. */
  readonly listensTo: string | undefined;
}

const DECISIONS = ['resume', 'resume', 'resume', 'fail', 'fail', 'suspend', 'cancel'] as const;
const NEVER_MS = Date.UTC(2200, 0);
const ERROR = { class: 'DependencyDead', message: 'job 7 is dead\nof this', origin: 'flow', code: 'EPIPE' } as const;

export function flowCommit(random: SeededRandom, newJob: (random: SeededRandom) => NewJob): FlowCommit {
  const addsJobs = random.chance(0.4);
  const jobs = Array.from({ length: addsJobs ? between(random, 1, 4) : 0 }, () => ({
    ...newJob(random),
    ...(random.chance(0.65) ? { suspended: true as const } : {}),
    ...(random.chance(0.8) ? { noticeTag: 'tag' } : {}),
  }));
  const decided = addsJobs && random.chance(0.7) ? [] : picks(random);
  return {
    type: 'flowCommit',
    jobs,
    decide: decided.map((pick) => ({ pick, to: random.pick(DECISIONS) })),
    cancel: random.chance(0.1) ? picks(random) : [],
    deletesNotices: random.chance(0.2),
    listensTo: random.chance(0.3) ? random.pick(QUEUES) : undefined,
  };
}

/** Applies flow commits to one of the two stores being compared. */
export class FlowDriver {
  readonly #ids: JobId[];
  readonly #suspended: JobId[] = [];

  /** @param ids The ids of all jobs so far, to which new ones are added. */
  constructor(ids: JobId[]) {
    this.#ids = ids;
  }

  async commit(store: JobStore, call: FlowCommit): Promise<unknown> {
    const jobs = call.jobs.map(({ dedupe: _, ...job }, index) =>
      job.noticeTag === undefined ? job : { ...job, noticeTag: `flow-${index % 2}.${this.#ids.length + index}` },
    );
    const decisions = new Map(call.decide.map(({ pick, to }) => [this.#id(pick), to]));
    const deleted = call.deletesNotices ? await noticeEntries(store) : [];
    const { listensTo: queue } = call;
    const listeners =
      queue === undefined ? [] : LISTENED_EVENTS.map((event) => listenerEntry(event, queue, '', NEVER_MS));
    // Whether a listener applies to the cancellations of its own commit is up to the store.
    if (listeners.length > 0) await store.commit({ writes: listeners });
    const result = await store.commit({
      writes: [
        { namespace: 'flows', key: 'flow', value: '', jobs },
        ...deleted.map(({ key, version }) => ({ namespace: NOTICES_NAMESPACE, key, value: null, ifVersion: version })),
      ],
      decide: [...decisions].map(([id, to]) => (to === 'fail' ? { id, to, error: ERROR } : { id, to })),
      cancel: { ids: call.cancel.map((pick) => this.#id(pick)), by: { actor: 'olga' } },
    });
    const ids = result.outcome === 'committed' ? result.written[0]!.jobIds : [];
    this.#ids.push(...ids);
    this.#suspended.push(...ids.filter((_, index) => jobs[index]!.suspended));
    return result.outcome;
  }

  /** Four of five picks are recent jobs that were stored suspended, because decisions skip all others. */
  #id(pick: number): JobId {
    const ids = pick % 5 === 0 ? this.#ids : this.#suspended.slice(-6);
    return ids[Math.floor(pick / 5) % Math.max(1, ids.length)] ?? 'unknown';
  }
}

/** Returns the notices of each job in key order. The order between jobs is up to the store. */
export async function readNotices(store: JobStore): Promise<string[]> {
  const tagOf = (value: string) => value.slice(0, value.indexOf(' '));
  const values = (await noticeEntries(store)).map(({ value }) => value);
  return values.sort((one, other) => tagOf(one).localeCompare(tagOf(other)));
}

/** Returns the notices of cancelled and expired jobs in the order of `ids`, and then the counts of expiries. */
export async function readCancelNotices(store: JobStore, ids: readonly JobId[]): Promise<unknown[]> {
  const { entries } = await store.entries({ namespace: DEATHS_NAMESPACE, prefix: '', after: 'a', limit: 999 });
  const all = entries.map(({ value }) => parseDeath(value) as CancelNotice);
  const counts = all.flatMap(({ job, count }) => (count === undefined ? [] : [[job.queue, job.name, count]]));
  const notices = all.filter(({ count }) => count === undefined);
  return [...notices.sort((one, other) => ids.indexOf(one.job.id) - ids.indexOf(other.job.id)), ...counts];
}

async function noticeEntries(store: JobStore): Promise<readonly Entry[]> {
  return (await store.entries({ namespace: NOTICES_NAMESPACE, prefix: '', limit: 999 })).entries;
}
