import assert from 'node:assert/strict';
import { type JobStep, type LeaseToken, StepUsageError } from '@holdfast/contract';
import { eraseDeletedData, Queue, type StepContext, type Worker } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import type { Feature, Operation } from '../feature.js';
import { describe, isUnfinished, type ModelJob } from '../model.js';
import { type Process, unlessTransferred } from '../process.js';
import { BY } from '../scenario.js';
import type { Call } from '../store-calls.js';
import { MESSAGE_NAMES, StepMessages } from './step-messages.js';
import { SHARED_KEY, StepScript } from './step-script.js';

/** The interval at which a coordinator checks the jobs that wait for spawned jobs. */
const SPAWN_CHECK_MS = 5000;
/** Longer than any delay of a handler other than the wait for a message or for spawned jobs. */
const LONG_WAIT_MS = 2001;

/** Gives steps to the jobs of all features. Messages wake them, and their children do not outlive them. */
export function steps(cluster: Cluster): Feature {
  return new Steps(cluster);
}

class Steps implements Feature {
  readonly operations: Operation[] = [
    { weight: 8, run: (process) => this.#send(process) },
    { weight: 1, run: (process) => this.#replace(process) },
    { weight: 2, run: (process) => this.#runNow(process) },
    { weight: 1, run: (process) => process.spawn(() => eraseDeletedData(process.store)) },
    { weight: 2, run: () => this.#checkOrphans() },
  ];
  readonly #cluster: Cluster;
  readonly #messages: StepMessages;
  readonly #density: number;
  readonly #scripts: StepScript[] = [];
  readonly #claims = new Map<LeaseToken, { script: StepScript; recorded: Set<string> }>();
  /** The jobs that were released for a long wait, and have not been woken. */
  readonly #suspended = new Set<ModelJob>();
  /** The claims after a crash whose handlers have not started. If released, they wait only for their turn. */
  readonly #unstartedSuspects = new Set<LeaseToken>();
  /** The runs whose cleanups have not been called. */
  readonly #deferred = new Set<LeaseToken>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#messages = new StepMessages(cluster);
    this.#density = cluster.random.pick([0.05, 0.2, 0.5]);
  }

  get #unfinished(): StepScript[] {
    return this.#scripts.filter(({ job, isDiscarded }) => !isDiscarded && isUnfinished(job));
  }

  onWorker(worker: Worker): void {
    worker.on('stepFailed', (event) => {
      const { retried = [] } = this.#claims.get(event.job.token)?.script ?? {};
      retried.find(({ name }) => name === event.step)?.onFailed(event);
    });
  }

  onStored(job: ModelJob): void {
    const parent = this.#scripts.find(({ children }) => children.has(job.label));
    assert(!parent?.children.get(job.label) || parent.isDiscarded, `${job.label} was spawned twice.`);
    parent?.children.set(job.label, job);
    this.#suspended.delete(job);
    if (job.hasOwnHandler || !this.#cluster.random.chance(this.#density)) return;
    job.usesSteps = true;
    this.#scripts.push(new StepScript(this.#cluster, this.#messages, job, parent === undefined));
  }

  onStatus(job: ModelJob): void {
    this.#suspended.delete(job);
    const script = job.status === 'leased' && this.#unfinished.find((one) => one.job === job);
    if (script) this.#claims.set(job.lease!.token, { script, recorded: new Set(script.results.byName.keys()) });
  }

  onCall({ method, args, result }: Call): void {
    const { model } = this.#cluster;
    if (method === 'commit' && result.outcome === 'committed') this.#messages.onCommit(args[0].writes);
    if (method === 'runNow' && 'ids' in args[0]) {
      for (const job of args[0].ids.map((id) => model.job(id))) {
        this.#cluster.log(`  ${job.label} is woken`);
        this.#suspended.delete(job);
        if (args[1].actor !== BY.actor || result.done < args[0].ids.length) continue;
        for (const step of this.#unfinished.find((one) => one.job === job)?.retried ?? []) step.isOverdue = true;
      }
    }
    if (method === 'ack' || method === 'fail' || method === 'release') {
      for (const { id, token } of args[0])
        assert(!this.#deferred.has(token), `${model.job(id).label} skipped a cleanup.`);
    }
    if (method === 'claim') for (const { token, crashes } of result) if (crashes) this.#unstartedSuspects.add(token);
    if (method !== 'release') return;
    for (const [index, { id, token, delayMs = 0 }] of args[0].entries()) {
      const waitsInStep = delayMs >= LONG_WAIT_MS && !this.#unstartedSuspects.has(token);
      if (result[index] === 'ok' && waitsInStep) this.#suspended.add(model.job(id));
    }
  }

  handle(context: StepContext, process: Process): Promise<void> | undefined {
    const claim = this.#claims.get(context.token);
    this.#unstartedSuspects.delete(context.token);
    this.#deferred.add(context.token);
    context.defer(() => assert(this.#deferred.delete(context.token), 'A cleanup ran twice.'));
    return claim?.script.run({ context, process, recorded: claim.recorded }).catch((error) => {
      assert(!(error instanceof StepUsageError || error instanceof TypeError), error.stack);
      throw error;
    });
  }

  /** A message with a key may be left for another job that is about to run. */
  async checkIdle(): Promise<void> {
    const rivals = this.#unfinished.filter(({ job, readsSharedKey }) => readsSharedKey && !this.#suspended.has(job));
    for (const job of this.#suspended) {
      const queue = new Queue(job.queue, { store: this.#cluster.store });
      const step = await waitingReceive(queue, job);
      if (step === undefined || step.untilMs! <= this.#cluster.clock.now()) continue;
      const unread = this.#messages.unread(job, step.messages!, step.mailbox);
      assert(unread.length <= (step.mailbox ? rivals.length : 0), `${describe(job)} is not woken by ${unread}.`);
      const { reasons } = await queue.runNow([job.id], BY);
      assert(reasons?.[job.id] === 'step', `runNow does not report that ${describe(job)} waits in a step.`);
    }
  }

  async recover(process: Process): Promise<void> {
    for (const script of this.#scripts.filter(({ isDeadlocked }) => isDeadlocked)) {
      script.isDeadlocked = false;
      await process.store.cancel({ ids: [...script.children.values()].flatMap((child) => child?.id ?? []) }, BY);
    }
    const jobs = this.#unfinished.map(({ job }) => job).filter(({ status }) => status === 'waiting');
    const states = jobs.length === 0 ? [] : await process.store.jobStates(jobs.map(({ id }) => id));
    for (const job of jobs.filter((_, index) => states[index] === 'scheduled')) {
      const step = await waitingReceive(process.queue(job.queue), job);
      if (step !== undefined) this.#messages.send([process], step.mailbox ?? job, step.messages![0]!);
    }
  }

  #send(process: Process): void {
    const { random, running } = this.#cluster;
    const jobs = random.chance(0.6) ? [...this.#suspended] : this.#unfinished.map(({ job }) => job);
    const job = random.pick<ModelJob | undefined>(jobs);
    if (job === undefined) return;
    const to = random.chance(0.5) ? job : { queue: job.queue, key: SHARED_KEY };
    this.#messages.send(random.chance(0.2) ? running : [process], to, random.pick(MESSAGE_NAMES));
  }

  #runNow(process: Process): void {
    const script = this.#unfinished.find(({ job, retried }) => retried.length > 0 && job.status === 'waiting');
    if (script === undefined) return;
    const { id, queue } = script.job;
    // The store also wakes a job that waits in a step, which must then wait again.
    if (this.#cluster.random.chance(0.5)) process.spawn(() => process.store.runNow({ ids: [id] }, BY));
    else process.spawn(() => unlessTransferred(process.queue(queue).runNow([id], BY)));
  }

  #replace(process: Process): void {
    const { random, scenario } = this.#cluster;
    const job = [...this.#suspended].find(({ stored }) => stored.dedupe?.onConflict === 'debounce');
    if (job === undefined) return;
    const options = { ...scenario.jobOptions(), dedupe: job.stored.dedupe!, delayMs: random.below(1000) };
    process.spawn(() => process.queue(job.queue).enqueue(job.stored.name, scenario.label('job'), options));
  }

  async #checkOrphans(): Promise<void> {
    const neverEnded = (job: ModelJob | undefined): job is ModelJob => job?.ends === 0;
    const orphans = this.#scripts
      .filter(({ job, isDiscarded }) => isDiscarded || job.status === 'cancelled')
      .flatMap(({ children }) => [...children.values()].filter(neverEnded));
    if (orphans.length === 0) return;
    await this.#cluster.settle();
    await this.#cluster.advance(SPAWN_CHECK_MS);
    await this.#cluster.settle();
    assert(!orphans.some(neverEnded), `No job waits for ${describe(...orphans.filter(neverEnded))}.`);
  }
}

async function waitingReceive(queue: Queue, { id }: ModelJob): Promise<JobStep | undefined> {
  return (await queue.steps(id))?.find(({ kind, state }) => kind === 'receive' && state === 'waiting');
}
