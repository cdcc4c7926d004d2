import { InvalidArgumentError, JOB_STATES, type JobFilter, type JobStore } from '@holdfast/contract';
import { type AdvanceOptions, type DrainOptions, type EnqueuedJob, type ExpectedJob } from '@holdfast/testing';
import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import { isQueueDefinition, type QueueDefinition } from '../queue/define-queue.js';
import { type NameOf, type TypeOf } from '../queue/defined-types.js';
import { WorkerRegistry } from '../worker/worker-registry.js';
import { type JobRun, JobRuns, type WorkDone } from './job-runs.js';
import { TestOverrides } from './test-overrides.js';

const ACTOR = { actor: 'HoldfastTesting.reset' };
const PAGE_JOBS = 200;

/** A pattern whose name and payload the compiler checks. */
type ExpectedOf<Definition extends QueueDefinition, Name extends NameOf<Definition>> = ExpectedJob & {
  readonly name?: Name;
  readonly payload?: PartOf<TypeOf<Definition, NoInfer<Name>, 'input'>>;
};

type PartOf<Value> = Value extends Date ? Value : { readonly [Key in keyof Value]?: PartOf<Value[Key]> };

type EnqueuedOf<Definition extends QueueDefinition, Name extends NameOf<Definition>> = {
  [Each in Name]: EnqueuedJob & { readonly name: Each; readonly payload: TypeOf<Definition, Each, 'input'> };
}[Name];

type Times = {
  /**
   * The exact number of jobs that must match.
   * @defaultValue At least one
   * @range At least 0
   */
  readonly times?: number;
};
type Pattern = [expected?: ExpectedJob | undefined, options?: Times | undefined];
type Arguments = Pattern | [queue: QueueDefinition, ...Pattern];

/**
 * Runs jobs on demand in a test, and reports which jobs were enqueued and how their attempts ended.
 * @example
 * const jobs = app.get(HoldfastTesting);
 * jobs.expectEnqueued({ name: 'send' });
 * await jobs.drain();
 */
@Injectable()
export class HoldfastTesting implements OnApplicationBootstrap {
  readonly #overrides: TestOverrides;
  readonly #modules: ModuleRef;
  readonly #runs = new JobRuns();
  #up = false;

  constructor(overrides: TestOverrides, modules: ModuleRef) {
    this.#overrides = overrides;
    this.#modules = modules;
  }

  /**
   * The virtual time of stores and workers, in epoch milliseconds. Only `advance` moves it, and `Date.now()` is
   * unaffected.
   */
  get now(): number {
    return this.#overrides.clock.now();
  }

  /** All finished attempts, in order. */
  get runs(): readonly JobRun[] {
    return this.#runs.all;
  }

  /**
   * Runs jobs, including those that flows and batches release, until none can start and no handler or hook is running.
   * A handler that fails does not make this call fail, so check the result.
   *
   * Virtual time does not pass, so delayed jobs, retries and jobs that wait for a rate do not run. A chunk that is not
   * full starts at once.
   * @returns the number of attempts with each outcome, and the attempts as `runs`
   * @throws StillWorkingError if handlers or hooks are still running after `timeoutMs`, 4 seconds by default
   * @throws EndlessWorkError if new jobs keep becoming ready
   */
  async drain(options?: DrainOptions): Promise<WorkDone> {
    return this.#work(() => this.#overrides.drain(options));
  }

  /**
   * Advances virtual time by `ms` milliseconds. It runs the ready jobs, and the delayed jobs, retries, sleeping steps
   * and schedules that become due. A handler that fails does not make this call fail, so check the result.
   *
   * A handler's own I/O takes no virtual time, unless it lasts longer than `patienceMs`. Every tick of a schedule takes
   * real time, so pause a frequent schedule before you advance by days.
   * @returns the number of attempts with each outcome, and the attempts as `runs`
   * @throws EndlessWorkError if new jobs keep becoming ready while no time passes
   */
  async advance(ms: number, options?: AdvanceOptions): Promise<WorkDone> {
    if (!(ms >= 0 && ms < Number.POSITIVE_INFINITY))
      throw new InvalidArgumentError('ms', ms, 'a finite number that is not negative');
    return this.#work(() => this.#overrides.advance(ms, options));
  }

  /**
   * Lists the jobs that the application's queues, flows and schedules have enqueued, in order. With a pattern, it lists
   * only those that match, as in `expectEnqueued`.
   */
  enqueued(expected?: ExpectedJob): EnqueuedJob[];
  /**
   * Lists the jobs that were enqueued in a typed queue, in order. With a pattern, it lists only those that match, as in
   * `expectEnqueued`.
   */
  enqueued<Definition extends QueueDefinition, Name extends NameOf<Definition>>(
    queue: Definition,
    expected?: ExpectedOf<Definition, Name>,
  ): EnqueuedOf<Definition, Name>[];
  enqueued(...args: Arguments): EnqueuedJob[] {
    const [expected] = patternOf(args);
    return this.#overrides.enqueued.all(expected);
  }

  /**
   * Asserts that at least one matching job was enqueued, or exactly `times`, and returns the matches. Only the
   * properties that you give are compared, and matchers such as `expect.any(String)` work at any depth.
   * @throws AssertionError that lists the enqueued jobs
   */
  expectEnqueued(expected: ExpectedJob, options?: Times): EnqueuedJob[];
  /**
   * Asserts that at least one matching job was enqueued in a typed queue, or exactly `times`, and returns the matches.
   * Only the properties that you give are compared, and matchers such as `expect.any(String)` work at any depth.
   * @throws AssertionError that lists the enqueued jobs
   */
  expectEnqueued<Definition extends QueueDefinition, Name extends NameOf<Definition>>(
    queue: Definition,
    expected?: ExpectedOf<Definition, Name>,
    options?: Times,
  ): EnqueuedOf<Definition, Name>[];
  expectEnqueued(...args: Arguments): EnqueuedJob[] {
    const [expected = {}, { times } = {}] = patternOf(args);
    return this.#overrides.enqueued.expect(expected, times);
  }

  /**
   * Asserts that no job was enqueued that matches a pattern, as in `expectEnqueued`.
   * @throws AssertionError that lists the enqueued jobs
   */
  expectNotEnqueued(expected?: ExpectedJob): void;
  /**
   * Asserts that no job was enqueued in a typed queue that matches a pattern, as in `expectEnqueued`.
   * @throws AssertionError that lists the enqueued jobs
   */
  expectNotEnqueued<Definition extends QueueDefinition, Name extends NameOf<Definition>>(
    queue: Definition,
    expected?: ExpectedOf<Definition, Name>,
  ): void;
  expectNotEnqueued(...args: Arguments): void {
    const [expected = {}] = patternOf(args);
    this.#overrides.enqueued.expect(expected, 0);
  }

  /**
   * For tests that share an application. Deletes all jobs, resumes paused queues, and clears request ids, dedupe keys
   * and the recorded jobs and attempts. Deletes the audit trail, flows and schedules, and creates those from
   * `@Scheduled` again. Limits return to the declared ones, with no starts counted. The clock is not reset.
   */
  async reset(): Promise<void> {
    const schedulers = this.#up ? this.#registry.schedulers : [];
    for (const store of this.#overrides.stores) {
      const scheduler = schedulers.find(({ connection }) => connection.store === store);
      if (scheduler === undefined) store.forgetEntries();
      else await scheduler.restart(() => store.forgetEntries());
      await empty(store);
      store.forgetRequestsAndWindows();
    }
    if (this.#up) await Promise.all(this.#registry.connections.map(({ settings }) => settings.restore()));
    this.#overrides.enqueued.clear();
    this.#overrides.waits.postpone();
    this.#runs.clear();
  }

  onApplicationBootstrap(): void {
    if (this.#up) return;
    this.#registry.forEachWorker((worker) => this.#runs.listen(worker));
    this.#overrides.afterEnqueue = () => this.#overrides.drain(this.#overrides.inlineDrain);
    for (const { queues } of this.#registry.connections) {
      for (const { queue } of queues.byStoreName().values()) this.#overrides.drainAfterSends(queue);
    }
    this.#up = true;
  }

  get #registry(): WorkerRegistry {
    return this.#modules.get(WorkerRegistry, { strict: false });
  }

  async #work(work: () => Promise<void>): Promise<WorkDone> {
    if (!this.#up) {
      throw new Error(
        'The application is not initialized, so no jobs can run. Call `await app.init()` or `await module.init()` first.',
      );
    }
    const before = this.#runs.all.length;
    await work().finally(() => this.#overrides.waits.postpone());
    return this.#runs.since(before);
  }
}

/** Also accepts a definition as the pattern's `queue`, where it would otherwise never match. */
function patternOf(args: Arguments): Pattern {
  const [first, ...rest] = args;
  const [expected, options] = (isQueueDefinition(first) ? rest : args) as Pattern;
  const queue = [first, expected?.queue].find(isQueueDefinition);
  return [queue === undefined ? expected : { ...expected, queue: queue.name }, options];
}

async function empty(store: JobStore): Promise<void> {
  for (const state of ['scheduled', 'ready', 'leased'] as const) await store.cancel({ all: { state } }, ACTOR);
  for (const state of JOB_STATES) await removeAll(store, { state });
  for (const { name, paused } of await store.queues()) if (paused !== undefined) await store.resume(name, ACTOR);
}

async function removeAll(store: JobStore, filter: JobFilter): Promise<void> {
  for (;;) {
    const { rows } = await store.browse(filter, { limit: PAGE_JOBS });
    if (rows.length === 0) return;
    await store.remove({ ids: rows.map(({ id }) => id) }, ACTOR);
  }
}
