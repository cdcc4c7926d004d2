import assert from 'node:assert/strict';
import { type JobId, type LeaseToken, StoreFullError } from '@holdfast/contract';
import { STEPS_ACTOR } from '@holdfast/contract/internal';
import type { FlowContext, StepContext } from '@holdfast/core';
import { Operator, OperatorError } from '@holdfast/core/internal/operator';
import type { Cluster } from '../cluster.js';
import type { Feature, Operation } from '../feature.js';
import { describe, isDead, type ModelJob } from '../model.js';
import type { Process } from '../process.js';
import { BY } from '../scenario.js';
import type { Call } from '../store-calls.js';

/** The interval at which a coordinator checks the parents of spawned jobs. */
const SPAWN_CHECK_MS = 5000;

/** What the jobs with one label do. A retry from a spawn stores further jobs with the labels of its children. */
interface Work {
  readonly label: string;
  readonly queue: string;
  readonly children: Work[];
  /** Whether it goes on to another step when a child is dead, instead of dying too. */
  readonly compensates: boolean;
  failuresLeft: number;
  key?: string;
}

interface Claim {
  readonly job: ModelJob;
  readonly mayStart: boolean;
  readonly owed: ReadonlyMap<JobId, number>;
}

/** Families of up to three generations. Children are retried and cancelled with their parent, and keep their keys. */
export function spawnedJobs(cluster: Cluster): Feature {
  return new SpawnedJobs(cluster);
}

class SpawnedJobs implements Feature {
  readonly operations: Operation[] = [
    { weight: 1, run: (process) => this.#enqueue(process) },
    { weight: 4, run: (process) => this.#retryOrCancel(process) },
    { weight: 1, run: (process) => this.#cancelBeforeStart(process) },
    { weight: 2, run: () => this.#checkCancelled() },
  ];
  readonly #cluster: Cluster;
  readonly #work = new Map<string, Work>();
  readonly #parents = new Map<ModelJob, ModelJob>();
  readonly #claims = new Map<LeaseToken, Claim>();
  readonly #compensated = new Set<ModelJob>();
  /** For each parent, the children that were dead at its last retry, and how often they had ended. */
  readonly #owed = new Map<ModelJob, Map<JobId, number>>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  onStored(job: ModelJob, { method, args }: Call): void {
    if (this.#work.has(job.label)) Object.assign(job, { usesSteps: true, hasOwnHandler: true });
    const head = method === 'commit' && args[0].writes.find(({ value }) => value?.includes('"spawnedBy"'));
    if (head) this.#parents.set(job, this.#cluster.model.job(JSON.parse(head.value!).spawnedBy));
  }

  onStatus(job: ModelJob, previous: ModelJob['status']): void {
    if (previous === 'dead') {
      const dead = this.#cluster.model.jobs.filter((child) => this.#parents.get(child) === job && isDead(child));
      this.#owed.set(job, new Map(dead.map(({ id, ends }) => [id, ends])));
    }
    if (job.status !== 'leased') return;
    const owed = this.#owed.get(job) ?? new Map();
    this.#claims.set(job.lease!.token, { job, mayStart: !this.#hasCancelledAncestor(job), owed });
  }

  onCall({ method, args }: Call): void {
    if (method !== 'redrive' || args[1].actor !== STEPS_ACTOR || !('ids' in args[0])) return;
    for (const child of args[0].ids.map((id) => this.#cluster.model.job(id))) {
      assert(this.#owed.has(this.#parents.get(child)!), `${describe(child)} was retried, but its parent never was.`);
    }
  }

  onHandler(job: ModelJob, { token }: FlowContext): void {
    const isAllowed = this.#claims.get(token)!.mayStart || !this.#hasCancelledAncestor(job);
    assert(isAllowed || job.status !== 'leased', `${describe(job)} started after an ancestor was cancelled.`);
  }

  handle(context: StepContext, process: Process): Promise<void> | undefined {
    const claim = this.#claims.get(context.token)!;
    const work = this.#work.get(claim.job.label);
    return work && this.#run(work, claim, context, process);
  }

  async #run(work: Work, { job, owed }: Claim, { step, token }: StepContext, process: Process): Promise<void> {
    const { model, random } = this.#cluster;
    const key = await step.run('pay', (run) => run.key);
    work.key ??= key;
    const sharing = [...this.#work.values()].filter((other) => other.key === key).map(({ label }) => label);
    assert.deepEqual(sharing, [work.label], `The key of ${work.label} has changed, or is shared with ${sharing}.`);
    if (work.failuresLeft-- > 0) throw new Error('The provider is down.');
    if (random.chance(0.5)) work.children.reverse();
    const drafts = work.children.map(({ queue, label }) => ({ queue, name: 'x', payload: label, maxAttempts: 1 }));
    const outcomes = await step.spawn('children', drafts);
    const dead = outcomes.filter(({ state }) => state === 'dead').map(({ jobId }) => model.job(jobId));
    const stored = dead.filter(({ deletedBy }) => deletedBy === undefined);
    if (stored.length === 0) return;
    const forgotten = stored.filter(({ id, ends }) => owed.get(id) === ends);
    const needsThem = !this.#compensated.has(job) && job.status === 'leased' && job.lease?.token === token;
    assert(!needsThem || forgotten.length === 0, `${job.label} was retried without ${describe(...forgotten)}.`);
    if (!work.compensates) throw new Error('A child is dead.');
    this.#compensated.add(job);
    await step.run('refund', () => {});
    await process.work();
  }

  #generate(kind: 'parent' | 'child', generations: number): Work {
    const { random, scenario } = this.#cluster;
    const length = generations > 1 ? 1 + random.below(2) : 0;
    const work = {
      label: scenario.label(kind),
      queue: scenario.queue(),
      children: Array.from({ length }, () => this.#generate('child', generations - 1)),
      compensates: random.chance(0.4),
      failuresLeft: length === 0 ? random.below(3) : 0,
    };
    this.#work.set(work.label, work);
    return work;
  }

  async #enqueue(process: Process): Promise<void> {
    const { queue, label } = this.#generate('parent', this.#cluster.random.pick([2, 2, 3]));
    process.spawn(() => process.queue(queue).enqueue('x', label, { maxAttempts: 1 }));
    await this.#hurry(process);
  }

  /** A family needs several claims and wake-ups before a parent sees a dead child, which few runs would reach. */
  #hurry(process: Process): Promise<void> {
    return this.#cluster.hurry(process, this.#cluster.random.below(6));
  }

  async #retryOrCancel(process: Process): Promise<void> {
    const { random, model } = this.#cluster;
    const parents = model.jobs.filter(isDead).flatMap((child) => this.#parents.get(child) ?? []);
    const job = random.pick<ModelJob | undefined>(parents.filter(({ hasOwnHandler }) => hasOwnHandler));
    if (job === undefined || !(isDead(job) || this.#compensated.has(job))) return;
    const action = isDead(job) ? random.pick(['redrive', 'retryFrom'] as const) : 'cancel';
    this.#cluster.log(`${process.name} calls ${action} for ${job.label}`);
    process.spawn(() =>
      action === 'retryFrom' ? spawnAgain(process, job) : process.store[action]({ ids: [job.id] }, BY),
    );
    await this.#hurry(process);
  }

  /** The claim comes before a coordinator has noticed the cancellation. */
  #cancelBeforeStart(process: Process): void {
    const child = this.#cluster.model.jobs.findLast((job) => job.status === 'waiting' && this.#parents.has(job));
    if (child === undefined) return;
    const { id, label } = this.#parents.get(child)!;
    this.#cluster.log(`${process.name} cancels ${label}`);
    process.spawn(() => process.store.cancel({ ids: [id] }, BY).then(() => process.claim()));
  }

  #hasCancelledAncestor(job: ModelJob): boolean {
    const parent = this.#parents.get(job);
    return parent !== undefined && (isCancelled(parent) || this.#hasCancelledAncestor(parent));
  }

  async #checkCancelled(): Promise<void> {
    const isLeft = (job: ModelJob) => isDead(job) && !job.deletedBy && isCancelled(this.#parents.get(job));
    const left = this.#cluster.model.jobs.filter(isLeft);
    if (left.length === 0) return;
    await this.#cluster.settle();
    await this.#cluster.advance(SPAWN_CHECK_MS);
    await this.#cluster.settle();
    assert(!left.some(isLeft), `A cancelled parent has left ${describe(...left.filter(isLeft))}.`);
  }
}

function isCancelled(job: ModelJob | undefined): boolean {
  return job?.status === 'cancelled' && job.deletedBy === undefined;
}

async function spawnAgain({ store, clock }: Process, { id }: ModelJob): Promise<void> {
  const { actions } = new Operator({ store, clock, warn: assert.fail });
  try {
    await actions.job.retryFrom(id, { step: 'children' }, { ...BY, role: 'admin' });
  } catch (error) {
    // Another operation may have changed the job first, or filled the disk.
    if (!(error instanceof OperatorError || error instanceof StoreFullError)) throw error;
  }
}
