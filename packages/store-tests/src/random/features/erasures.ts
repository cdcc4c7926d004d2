import assert from 'node:assert/strict';
import { InvalidArgumentError, StoreFullError } from '@holdfast/contract';
import { NOTICES_NAMESPACE, readPrefix, STEPS_NAMESPACE } from '@holdfast/contract/internal';
import type { StepContext } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import type { Feature, Operation } from '../feature.js';
import { describe, type ModelJob } from '../model.js';
import type { Process } from '../process.js';
import { BY } from '../scenario.js';
import type { Call } from '../store-calls.js';

export const ERASURES_NAMESPACE = 'holdfast.erasures';
const NAMESPACES = [STEPS_NAMESPACE, NOTICES_NAMESPACE, 'holdfast.flows', 'holdfast.streams'];
/** Longer than a coordinator waits before it repeats an erasure, and than the fences then last. */
const REPEAT_MS = 121_000;

/** Families whose jobs are erased at any moment. Nothing of those jobs remains, and no other job is erased. */
export function erasures(cluster: Cluster): Feature {
  return new Erasures(cluster);
}

class Erasures implements Feature {
  readonly operations: Operation[] = [
    { weight: 2, run: (process) => this.#enqueue(process) },
    { weight: 3, run: (process) => this.#erase(process) },
  ];
  readonly #cluster: Cluster;
  /** The labels of each job's children. */
  readonly #children = new Map<string, string[]>();
  readonly #parents = new Map<ModelJob, ModelJob>();
  readonly #claims = new Map<string, ModelJob>();
  readonly #requested = new Set<ModelJob>();
  /** The jobs whose erasure the store has recorded, which must finish even if its process is killed. */
  readonly #recorded = new Set<ModelJob>();
  /** The jobs that still existed when they were fenced, so that their steps led to all their children. */
  readonly #fenced = new Set<ModelJob>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  onStored(job: ModelJob, { method, args }: Call): void {
    if (!this.#children.has(job.label)) return;
    Object.assign(job, { usesSteps: true, hasOwnHandler: true });
    const head = method === 'commit' && args[0].writes.find(({ value }) => value?.includes('"spawnedBy"'));
    if (head) this.#parents.set(job, this.#cluster.model.job(JSON.parse(head.value!).spawnedBy));
  }

  onStatus(job: ModelJob): void {
    if (job.status === 'leased' && this.#children.has(job.label)) this.#claims.set(job.lease!.token, job);
  }

  onCall(call: Call): void {
    if (call.method !== 'commit' || call.result.outcome !== 'committed') return;
    const { model } = this.#cluster;
    for (const { namespace, key, value } of call.args[0].writes) {
      if (namespace === ERASURES_NAMESPACE && value !== null) {
        assert(this.#isRequested(model.job(key)), `${describe(model.job(key))} is erased without a request.`);
        this.#recorded.add(model.job(key));
      } else if (namespace === STEPS_NAMESPACE && value?.includes('"token":"~"')) {
        const job = model.job(JSON.parse(value).jobId);
        if (job.deletedBy === undefined) this.#fenced.add(job);
      }
    }
  }

  handle(context: StepContext, process: Process): Promise<void> | undefined {
    const job = this.#claims.get(context.token);
    return job && this.#run(job, context, process);
  }

  async checkDrained(): Promise<void> {
    for (let round = 0; round < 2 && this.#recorded.size > 0; round++) {
      await this.#cluster.advance(REPEAT_MS);
      await this.#cluster.settle();
    }
    await this.#checkErased([...this.#recorded]);
  }

  async #run({ id, label, ends }: ModelJob, { step }: StepContext, process: Process): Promise<void> {
    const { random, scenario } = this.#cluster;
    const children = this.#children.get(label)!;
    await step.run('look up', () => secretOf(id).repeat(random.pick([1, 300])));
    if (children.length === 0 && ends === 0 && random.chance(0.5)) throw new Error(secretOf(id));
    const drafts = children.map((payload) => ({ queue: scenario.queue(), name: 'x', payload, maxAttempts: 1 }));
    await step.spawn('children', drafts);
    await process.work();
  }

  #generate(generations: number): string {
    const { random, scenario } = this.#cluster;
    const label = scenario.label('customer');
    const length = generations > 1 ? 1 + random.below(2) : 0;
    const children = Array.from({ length }, () => this.#generate(generations - 1));
    this.#children.set(label, children);
    return label;
  }

  async #enqueue(process: Process): Promise<void> {
    const { random, scenario } = this.#cluster;
    const [queue, label] = [scenario.queue(), this.#generate(random.pick([2, 3]))];
    process.spawn(() => process.queue(queue).enqueue('x', label, { maxAttempts: 1 }));
    await this.#cluster.hurry(process, random.below(6));
  }

  #erase(process: Process): void {
    const { random, model } = this.#cluster;
    const job = random.pick<ModelJob | undefined>(model.jobs.filter(({ label }) => this.#children.has(label)));
    if (job === undefined) return;
    this.#cluster.log(`${process.name} erases ${job.label}`);
    this.#requested.add(job);
    process.spawn(async () => {
      try {
        await process.queue(job.queue).erase([job.id], BY);
      } catch (error) {
        // Another operation may have transferred the job, or filled the disk.
        if (error instanceof InvalidArgumentError || error instanceof StoreFullError) return;
        throw error;
      }
      assert(job.deletedBy !== undefined, `erase() left ${describe(job)}.`);
    });
  }

  #isRequested(job: ModelJob | undefined): boolean {
    return job !== undefined && (this.#requested.has(job) || this.#isRequested(this.#parents.get(job)));
  }

  async #checkErased(jobs: readonly ModelJob[]): Promise<void> {
    const children = [...this.#parents].filter(([, parent]) => this.#fenced.has(parent)).map(([child]) => child);
    const left = [...jobs, ...children].filter(({ deletedBy }) => deletedBy === undefined);
    assert(left.length === 0, `An erasure has left ${describe(...left)}.`);
    for (const namespace of NAMESPACES) {
      for await (const { entries } of readPrefix(this.#cluster.store, namespace, '')) {
        for (const { key, value } of entries) {
          const job = jobs.find(({ id }) => value.includes(secretOf(id)));
          assert(job === undefined, `The entry ${key} of ${namespace} has data of the erased job ${job?.label}.`);
        }
      }
    }
  }
}

/** A label would not do, because a retry from an earlier step spawns another job with it. */
function secretOf(id: string): string {
  return `The address in job ${id}.`;
}
