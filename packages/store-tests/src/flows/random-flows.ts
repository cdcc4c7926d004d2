import type { IfFailed, JobId, JobRow, LeasedJob } from '@holdfast/contract';
import { SeededRandom } from '@holdfast/testing';
import { expect } from 'vitest';
import { BY, type CreateFlowStorage, Deployment, expectNoNotices, LEASE_MS } from './deployment.js';
import {
  checkStatuses,
  isUnfinished,
  jobsOf,
  type ModelFlow,
  type ModelJob,
  mayStart,
  type Status,
  summaryOf,
} from './model.js';
import { randomGraph } from './random-graph.js';

const QUEUES = ['a', 'b'];
const EXPIRES_IN_MS = 1000;
const STEPS = 30;
const ERROR = { class: 'Error', message: 'It failed.' };

/**
 * Takes random flows and batches through failures, operator actions and restarts, with two coordinators. Each step
 * makes a few changes, which race with the coordinators. When those are idle, every job and flow is compared with the
 * model.
 * @throws Error with the seed and the steps
 */
export async function runRandomFlows(createStorage: CreateFlowStorage, seed: number): Promise<void> {
  await Deployment.run(createStorage, async (deployment) => {
    const run = new RandomRun(deployment, new SeededRandom(seed));
    await run.perform().catch((cause) => {
      const replay = `Replay with HOLDFAST_SEED=${seed} HOLDFAST_RUNS=1.`;
      throw new Error(`${cause}\n${replay} Steps:\n${run.log.join('\n')}`, { cause });
    });
  });
}

class RandomRun {
  readonly log: string[] = [];
  readonly #deployment: Deployment;
  readonly #random: SeededRandom;
  readonly #flows: ModelFlow[] = [];

  constructor(deployment: Deployment, random: SeededRandom) {
    this.#deployment = deployment;
    this.#random = random;
  }

  async perform(): Promise<void> {
    this.#deployment.coordinate();
    await this.#addFlow();
    for (let step = 0; step < STEPS; step++) {
      await this.#step();
      await this.#check();
    }
    for (const flow of this.#flows) await this.#seal(flow);
    await this.#check();
    while (this.#jobs.some(({ status }) => isUnfinished(status))) {
      await Promise.all((await this.#claim(100)).map((lease) => this.#settle(lease, 'ack')));
      await this.#check();
    }
  }

  get #jobs(): ModelJob[] {
    return this.#flows.flatMap(jobsOf).filter(({ isRemoved }) => !isRemoved);
  }

  /** In some steps the coordinators are stopped, so that they find all the changes at once. */
  async #step(): Promise<void> {
    const random = this.#random;
    const isUnattended = random.chance(0.3);
    this.log.push(isUnattended ? '-- without coordinators' : '--');
    if (isUnattended) await this.#deployment.stopWorkers();
    // These need the model to be up to date, so they come first.
    const flow = random.pick(this.#flows);
    const first = random.below(24);
    if (first < 4) await this.#addFlow();
    else if (first < 5) await this.#openBatch();
    else if (first < 9) await this.#addToBatch();
    else if (first < 10) await this.#seal(flow);
    else if (first < 12) await this.#remove();
    else if (first < 13) await this.#cancelFlow(flow);
    else if (first < 15) await this.#retryFlow(flow);
    else if (first < 16) await this.#expire();
    if (random.chance(0.7)) await this.#work();
    if (random.chance(0.15)) await this.#cancel();
    if (random.chance(0.3)) await this.#redrive();
    if (random.chance(0.15)) await this.#transfer();
    if (!isUnattended) return;
    if (random.chance(0.3)) await this.#restart();
    this.#deployment.coordinate();
  }

  async #addFlow(): Promise<void> {
    const graph = randomGraph(this.#random);
    // The order of the keys must not matter.
    const listed = this.#random.chance(0.5) ? graph : graph.toReversed();
    const drafts = listed.map(({ key, after, ifFailed }) => [key, this.#draft(after, ifFailed)] as const);
    const { id, jobs: ids } = await this.#deployment.flows.enqueue(Object.fromEntries(drafts));
    const jobs = new Map<string, ModelJob>();
    for (const { key, after, ifFailed } of graph) {
      const dependencies = after.map((dependency) => jobs.get(dependency)!);
      const status = after.length === 0 ? 'released' : 'suspended';
      jobs.set(key, { id: ids[key]!, after: dependencies, ifFailed, status, attempts: 0 });
      this.log.push(`flow ${id} has ${ids[key]} (${ifFailed}) after ${dependencies.map((job) => job.id)}`);
    }
    this.#flows.push({ id, jobs: [...jobs.values()] });
  }

  #draft(after: readonly string[] = [], ifFailed: IfFailed = 'stop') {
    const expiry = this.#random.chance(0.15) ? { expiresInMs: EXPIRES_IN_MS } : {};
    const options = { maxAttempts: 2, ...expiry, ...(after.length > 0 && { after, ifFailed }) };
    return this.#deployment.queue(this.#random.pick(QUEUES)).draft('job', null, options);
  }

  async #openBatch(): Promise<ModelFlow> {
    const { id, callbackId } = await this.#deployment.flows.openBatch({ callback: this.#draft() });
    const jobs: ModelJob[] = [];
    const waiting = { after: jobs, ifFailed: 'run', status: 'suspended', isSealed: false } as const;
    const batch = { id, jobs, callback: { id: callbackId, attempts: 0, ...waiting } };
    this.#flows.push(batch);
    this.log.push(`batch ${id} has the callback ${callbackId}`);
    return batch;
  }

  async #addToBatch(): Promise<void> {
    const isOpen = ({ callback }: ModelFlow) => callback?.isSealed === false && callback.status === 'suspended';
    const batch = this.#flows.find(isOpen) ?? (await this.#openBatch());
    const drafts = Array.from({ length: 1 + this.#random.below(3) }, () => this.#draft());
    const ids = await this.#deployment.flows.batch(batch.id).add(drafts);
    for (const id of ids) batch.jobs.push({ id, after: [], ifFailed: 'stop', status: 'released', attempts: 0 });
    this.log.push(`add ${ids} to ${batch.id}`);
  }

  async #seal({ id, callback }: ModelFlow): Promise<void> {
    if (callback === undefined) return;
    this.log.push(`seal ${id}`);
    await this.#deployment.flows.batch(id).seal();
    callback.isSealed = true;
  }

  async #cancelFlow(flow: ModelFlow): Promise<void> {
    this.log.push(`cancel the flow ${flow.id}`);
    await this.#deployment.flows.cancel(flow.id, BY);
    for (const job of jobsOf(flow)) if (isUnfinished(job.status)) job.status = 'cancelled';
    if (flow.callback !== undefined) flow.callback.isSealed = true;
  }

  async #retryFlow(flow: ModelFlow): Promise<void> {
    this.log.push(`retry the flow ${flow.id}`);
    await this.#deployment.flows.retry(flow.id, BY);
    for (const job of jobsOf(flow)) if (job.status === 'dead' && !job.isRemoved) revive(job);
  }

  async #remove(): Promise<void> {
    const job = this.#pick('remove');
    if (job === undefined) return;
    expect((await this.#deployment.store.remove({ ids: [job.id] }, BY)).done).toBe(1);
    job.isRemoved = true;
    if (isUnfinished(job.status)) job.status = 'cancelled';
  }

  /** Which jobs can still expire is the store's concern, which the conformance suite tests. */
  async #expire(): Promise<void> {
    const { store } = this.#deployment;
    const ids = (await this.#rows()).filter(({ expiresAtMs }) => expiresAtMs !== undefined).map(({ id }) => id);
    this.log.push(`expire ${ids}`);
    await this.#deployment.advance(EXPIRES_IN_MS);
    await this.#deployment.eventually(async () =>
      expect(await store.jobStates?.(ids)).toEqual(ids.map(() => 'cancelled')),
    );
    for (const id of ids) this.#job(id).status = 'cancelled';
  }

  async #cancel(): Promise<void> {
    const job = this.#pick('cancel', isUnfinished);
    if (job === undefined) return;
    // The coordinator may have ended the job first.
    if ((await this.#deployment.store.cancel({ ids: [job.id] }, BY)).done === 1) job.status = 'cancelled';
  }

  async #redrive(): Promise<void> {
    const job = this.#pick('redrive', (status) => status === 'dead' || status === 'failed');
    if (job === undefined) return;
    const { done } = await this.#deployment.store.redrive({ ids: [job.id] }, BY);
    expect(done).toBe(job.status === 'dead' ? 1 : 0);
    if (job.status === 'dead') revive(job);
  }

  async #transfer(): Promise<void> {
    const job = this.#pick('transfer');
    if (job !== undefined) await this.#deployment.store.transfer?.({ ids: [job.id] }, this.#random.pick(QUEUES), BY);
  }

  async #restart(): Promise<void> {
    this.log.push('restart');
    await this.#deployment.restart();
  }

  /** Claims a few jobs, and settles them all at once from both processes. */
  async #work(): Promise<void> {
    const endings = ['ack', 'ack', 'ack', 'ack', 'ack', 'ack', 'retry', 'retry', 'dead', 'dead', 'cancel'] as const;
    const leases = await this.#claim(1 + this.#random.below(4));
    await Promise.all(leases.map((lease) => this.#settle(lease, this.#random.pick(endings))));
  }

  async #claim(limit: number): Promise<LeasedJob[]> {
    const leases = await this.#deployment.store.claim({ queues: QUEUES, limit, leaseMs: LEASE_MS, worker: 'test' });
    for (const { id, attempt } of leases) {
      const job = this.#job(id);
      this.log.push(`claim ${id}`);
      // The coordinator may have released it during this step.
      if (job.status === 'suspended') expect(mayStart(job), `whether ${id} may start`).toBe(true);
      else expect(job.status, `the status of the claimed job ${id}`).toBe('released');
      job.status = 'released';
      expect(attempt, `the attempt of ${id}`).toBe(++job.attempts);
    }
    return leases;
  }

  async #settle({ id, token }: LeasedJob, ending: 'ack' | 'retry' | 'dead' | 'cancel'): Promise<void> {
    const store = this.#random.pick(this.#deployment.stores);
    const job = this.#job(id);
    this.log.push(`${ending} ${id}`);
    const then = ending === 'ack' || ending === 'retry' ? { retryInMs: 0 } : ending;
    const results = ending === 'ack' ? store.ack([{ id, token }]) : store.fail([{ id, token, error: ERROR, then }]);
    expect(await results).toEqual(['ok']);
    if (ending === 'ack') job.status = 'completed';
    else if (ending === 'cancel') job.status = 'cancelled';
    else if (ending === 'dead' || job.attempts === 2) job.status = 'dead';
  }

  /** Waits until the coordinators are idle, and every job and flow agrees with the model. */
  async #check(): Promise<void> {
    const { store, flows } = this.#deployment;
    const adoptions = await this.#deployment.eventually(async () => {
      await expectNoNotices(store);
      const observed = new Map((await this.#rows()).map((row) => [row.id, statusOf(row)]));
      return this.#flows.map((flow) => checkStatuses(flow, observed));
    });
    for (const adopt of adoptions) adopt();
    await this.#deployment.eventually(async () => {
      const listed = new Map((await flows.list({ limit: 200 })).flows.map((row) => [row.id, row]));
      for (const flow of this.#flows) {
        const { state, counts } = listed.get(flow.id) ?? {};
        expect({ state, counts }, `the flow ${flow.id}`).toEqual(summaryOf(flow));
      }
    });
  }

  async #rows(): Promise<readonly JobRow[]> {
    const { rows, next } = await this.#deployment.store.browse({}, { limit: 200 });
    expect(next, 'the cursor of a second page of jobs').toBeUndefined();
    return rows;
  }

  #job(id: JobId): ModelJob {
    return this.#jobs.find((job) => job.id === id) ?? expect.fail(`The job ${id} was removed or never enqueued.`);
  }

  /** Chooses the target of an action, and logs it. */
  #pick(action: string, matches: (status: Status) => boolean = () => true): ModelJob | undefined {
    const job = this.#random.pick<ModelJob | undefined>(this.#jobs.filter(({ status }) => matches(status)));
    if (job !== undefined) this.log.push(`${action} ${job.id} (operator)`);
    return job;
  }
}

function revive(job: ModelJob): void {
  Object.assign(job, { status: 'released', attempts: 0, wasDead: true });
}

function statusOf({ state, suspended, attempts }: JobRow): Status {
  if (state === 'dead') return attempts === 0 ? 'failed' : 'dead';
  if (state === 'completed' || state === 'cancelled') return state;
  return suspended ? 'suspended' : 'released';
}
