import type { Commit, CommitJob, CommitOptions, CommitResult, NewJob, WrittenEntry } from '@holdfast/contract';
import { checkedCommit, jobsOfCommit, rejectTransaction } from '@holdfast/contract/internal';
import type { CommitOutcome, EngineCommit, EngineJobs } from '../engine/engine-calls.js';
import { formatId, formatToken } from '../identity.js';
import { EnqueueBatching } from './batching/enqueue-batching.js';
import type { EngineConnection } from './engine-connection.js';

/** Approximate bytes that a write costs the engine, excluding its key and value. */
const WRITE_WEIGHT = 128;

/** Sends commits to the engine, each as one call, and expands their compact results. */
export class CommitCalls {
  readonly #engine: EngineConnection;
  readonly #jobs: EnqueueBatching;

  constructor(engine: EngineConnection) {
    this.#engine = engine;
    this.#jobs = new EnqueueBatching(engine);
  }

  async commit(change: Commit, options?: CommitOptions<unknown>): Promise<CommitResult> {
    rejectTransaction('commit', options);
    const checked = checkedCommit(change);
    this.#engine.assertAvailable();
    const given = jobsOfCommit(checked);
    const { jobs, weight } = this.#inColumns(given);
    const writes = checked.writes.map(({ jobs: own, ...write }) => ({ jobCount: own?.length ?? 0, ...write }));
    const total = writes.reduce(
      (sum, { key, value }) => sum + WRITE_WEIGHT + key.length + (value?.length ?? 0),
      weight,
    );
    const message = { jobs, ...checked, writes, ...flowOptionsOf(given) };
    return resultOf(message, await this.#engine.send('commit', [message], total), this.#engine.storeTag);
  }

  /** Copies the jobs, so the caller may reuse its buffers at once. */
  #inColumns(jobs: readonly NewJob[]): { jobs: EngineJobs | undefined; weight: number } {
    if (jobs.length === 0) return { jobs: undefined, weight: 0 };
    try {
      for (const [index, job] of jobs.entries()) this.#jobs.append(job, index);
    } catch (error) {
      this.#jobs.take();
      throw error;
    }
    const { weight } = this.#jobs;
    return { jobs: this.#jobs.take().args, weight };
  }
}

function flowOptionsOf(jobs: readonly CommitJob[]): Pick<EngineCommit, 'flowOptions'> {
  if (jobs.every(({ suspended, noticeTag }) => (suspended ?? noticeTag) === undefined)) return {};
  const flowOptions = jobs.map(({ suspended, noticeTag }) => ({
    ...(suspended && { suspended }),
    ...(noticeTag !== undefined && { noticeTag }),
  }));
  return { flowOptions };
}

function resultOf({ writes }: EngineCommit, outcome: CommitOutcome, storeTag: string): CommitResult {
  if (outcome.outcome === 'conflict') return outcome;
  let { firstVersion: version, firstId: id } = outcome;
  const written = writes.map(({ value, jobCount }): WrittenEntry => {
    const jobIds = Array.from({ length: jobCount }, () => formatId(storeTag, id++));
    return value === null ? { jobIds } : { version: formatToken(version++), jobIds };
  });
  return { outcome: 'committed', written };
}
