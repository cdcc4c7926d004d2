import assert from 'node:assert/strict';
import type { JobRow, JobStore } from '@holdfast/contract';
import { matchingJobs } from '@holdfast/core/internal/operator';
import type { SeededRandom, VirtualClock } from '@holdfast/testing';
import type { Feature } from './feature.js';
import { describe, Model } from './model.js';
import { Process } from './process.js';
import type { Scenario } from './scenario.js';
import type { Shutdown, Storage } from './storage.js';
import { execute, isRead, mayOverlap } from './store-calls.js';

const PROCESSES = 2;
/** More than any finite amount of work needs. */
const TURNS_MAX = 5000;
const WAKES_MAX = 50;

export interface ClusterParts {
  readonly storage: Storage;
  readonly clock: VirtualClock;
  readonly random: SeededRandom;
  readonly scenario: Scenario;
  /** Executes some calls simultaneously, so that they race inside the store. A database then chooses their order. */
  readonly overlapsCalls: boolean;
}

/** The processes of a run and their store. It executes their calls in a seeded order, and keeps the model current. */
export class Cluster {
  readonly clock: VirtualClock;
  readonly random: SeededRandom;
  readonly scenario: Scenario;
  readonly model: Model;
  readonly features: Feature[] = [];
  readonly processes: Process[] = [];
  readonly history: string[] = [];
  /** Counts the executions of calls. Calls overlap exactly if they have the same turn. */
  turn = 0;
  readonly #parts: ClusterParts;
  readonly #errors: unknown[] = [];
  #stores: readonly JobStore[] = [];
  #commits = 0;

  constructor(parts: ClusterParts) {
    this.#parts = parts;
    this.clock = parts.clock;
    this.random = parts.random;
    this.scenario = parts.scenario;
    this.model = new Model(this.clock, {
      onStored: (job, call) => {
        this.log(`  ${describe(job)} is stored as ${job.id}`);
        for (const feature of this.features) feature.onStored?.(job, call);
      },
      onStatus: (job, previous) => {
        this.log(`  ${job.label}: ${previous} -> ${job.status}`);
        for (const feature of this.features) feature.onStatus?.(job, previous);
      },
      onDeleted: (job) => {
        this.log(`  ${job.label} is deleted by ${job.deletedBy}`);
        if (job.deletedBy === 'retention') for (const feature of this.features) feature.onEvicted?.(job);
      },
    });
  }

  /** For checks and setup. Its calls are executed immediately, and the model does not see them. */
  get store(): JobStore {
    return this.#stores[0]!;
  }

  get running(): Process[] {
    return this.processes.filter(({ isFrozen }) => !isFrozen);
  }

  log(line: string): void {
    this.history.push(`${String(this.clock.monotonicMs()).padStart(11)} ms  ${line}`);
  }

  /** Opens the store and starts the processes. With `previous`, it is a restart that ends them in that way first. */
  async start(previous?: Shutdown): Promise<void> {
    this.#stores = await this.#parts.storage.open(previous);
    if (previous === undefined) for (const feature of this.features) await feature.setUp?.();
    await this.clock.advance(0);
    await this.#compare(previous);
    for (let index = 0; index < PROCESSES; index++) this.startProcess(index);
  }

  /** Kills the process that had this index: its calls are never executed, and its timers never fire. */
  startProcess(index: number): void {
    const process: Process = new Process({
      name: `process ${index}`,
      connection: this.#stores[index] ?? this.store,
      nowMs: this.clock.now(),
      options: this.scenario.worker,
      root: this.scenario.root,
      chunk: this.scenario.chunk,
      onHandlerCall: (jobs) => {
        for (const feature of this.features) feature.onHandlerCall?.(jobs, process);
      },
      onHandler: async ({ id }, context) => {
        await Promise.all(this.features.map(async (feature) => feature.onHandler?.(this.model.job(id), context)));
      },
      handle: (context) =>
        this.features.map((feature) => feature.handle?.(context, process)).find(Boolean) ?? process.work(),
      losesResult: ({ id }) => this.model.job(id).losesResult === true,
      onError: (error) => this.#errors.push(error),
    });
    this.processes[index] = process;
    for (const feature of this.features) feature.onWorker?.(process.worker);
    process.worker.start();
  }

  /** Moves the store's time. It skips all but the last second, because days of periodic timers would be slow. */
  async advance(ms: number): Promise<void> {
    this.clock.stall(Math.max(0, ms - 1000));
    await this.clock.advance(Math.min(ms, 1000));
    await this.#parts.storage.catchUp?.(this.clock.now());
    await this.#compare();
    if (ms > 0) for (const process of this.running) process.wake(this.clock.now());
  }

  /** Executes calls until none is pending, or for a number of turns. */
  async executeCalls(turns: number = Number.POSITIVE_INFINITY): Promise<void> {
    for (let turn = 0; turn < turns && (await this.#takeTurn()); turn++) {
      assert(turn < TURNS_MAX, 'The processes keep calling the store although no time passes.');
    }
  }

  /** Gives a process several wake-ups and claims in a row, to reach states that few runs would reach otherwise. */
  async hurry(process: Process, rounds: number): Promise<void> {
    for (let round = 0; round < rounds; round++) {
      await this.executeCalls();
      process.wake(this.clock.now());
      await this.executeCalls();
      process.claim();
    }
  }

  /** Lets the background work catch up, and checks the invariants that hold then. */
  async settle(): Promise<void> {
    await this.executeCalls();
    await this.advance(0);
    for (let wakes = 0, commits = -1; commits < this.#commits; wakes++) {
      assert(wakes < WAKES_MAX, 'The processes keep writing although no time passes.');
      commits = this.#commits;
      for (const process of this.running) process.wake(this.clock.now());
      await this.executeCalls();
    }
    for (const feature of this.features) await feature.checkIdle?.();
  }

  async close(): Promise<void> {
    for (const store of this.#stores) await store.close();
  }

  /** @returns whether a call was pending */
  async #takeTurn(): Promise<boolean> {
    for (const { clock } of this.running) await clock.advance(0);
    if (this.#errors.length > 0) throw this.#errors[0];
    const pending = this.running.flatMap((process) => [...process.calls].map((call) => ({ process, call })));
    if (pending.length === 0) return false;
    const first = this.random.pick(pending);
    const overlaps = this.#parts.overlapsCalls && mayOverlap(first.call);
    const chosen = overlaps ? pending.filter(({ call }) => mayOverlap(call)) : [first];
    this.turn++;
    const calls = await Promise.all(chosen.map(({ process, call }) => execute(process.connection, call)));
    for (const call of calls) {
      // A wake can time out a handler, and the coordinators need another one to see that failure.
      if (call.method === 'commit' || call.method === 'fail' || call.method === 'ack') this.#commits++;
      this.model.apply(call);
      for (const feature of this.features) feature.onCall?.(call);
    }
    if (!chosen.every(({ call }) => isRead(call))) await this.#compare();
    for (const [index, { process, call }] of chosen.entries()) {
      process.calls.delete(call);
      call.respond(calls[index]!.result);
    }
    return true;
  }

  async #compare(shutdown?: Shutdown): Promise<void> {
    const rows: JobRow[] = [];
    for await (const row of matchingJobs(this.store, {})) rows.push(row);
    this.model.compare(rows, shutdown);
  }
}
