import type {
  ActionOrigin,
  ActionOutcome,
  HoldfastError,
  JobError,
  Payload,
  QueuePause,
  RetentionOptions,
  Selection,
  SettleResult,
} from '@holdfast/contract';
import { BUILT_IN_LEVELS, checkedRetention } from '@holdfast/contract/internal';
import { SeededRandom, VirtualClock } from '@holdfast/testing';
import type {
  Cancellable,
  ClaimedJob,
  CloneResult,
  EngineAck,
  EngineClaim,
  EngineExtend,
  EngineFail,
  EngineJob,
  EngineLeaseRef,
  EngineNote,
  EngineRelease,
  EnqueueResult,
  JobAction,
  JobShape,
} from '../../../src/log-store/engine/engine-calls.js';
import { inColumns } from '../../../src/log-store/engine/enqueue/engine-jobs.js';
import { type EngineOptions, LogEngine } from '../../../src/log-store/engine/log-engine.js';
import { formatId } from '../../../src/log-store/identity.js';
import { stateName } from '../../../src/log-store/state/jobs/job-state.js';
import { OUTCOMES } from '../../../src/log-store/state/records/enqueue-result.js';
import { SimDisk } from '../../sim/sim-disk.js';
import { type FaultPlan, SimFileSystem } from '../../sim/sim-file-system.js';
import { retainLast } from './retain-last.js';

export const SHAPE: JobShape = {
  queue: 'mail',
  name: 'send',
  priority: 0,
  maxAttempts: 5,
  backoff: { kind: 'fixed', baseMs: 1000, maxMs: 1000, jitter: 'none' },
  levels: BUILT_IN_LEVELS,
};

const TURNS_MAX = 10_000;

type SimpleAction = Exclude<JobAction['kind'], 'reschedule' | 'reprioritise' | 'transfer'>;

/** Captures the arguments of a callback, and how often it was called. */
export interface Capture<Value> {
  called: number;
  error: HoldfastError | undefined;
  value: Value | undefined;
}

export interface HarnessOptions {
  readonly seed?: number;
  /** An existing disk, which may already hold a store. */
  readonly disk?: SimDisk;
  readonly completedKept?: number;
  /** Overrides `completedKept`, which has no age limits. */
  readonly retention?: RetentionOptions;
  readonly segmentBytes?: number;
  readonly compactionStepJobs?: number;
  readonly reserveBytes?: number;
  /** For randomized runs: fill and free the disk at random. */
  readonly fullAtTimes?: boolean;
  /** Whether to call `expireLeases` as soon as leases are overdue. Default: true. */
  readonly alive?: boolean;
  readonly liveSessions?: readonly string[];
  readonly keepsFormat?: boolean;
  readonly hasPreviousProcesses?: () => boolean;
}

/** An engine on a simulated disk and a virtual clock, with synchronous shortcuts for its calls. */
export class EngineHarness {
  readonly clock = new VirtualClock();
  readonly disk: SimDisk;
  readonly random: SeededRandom;
  readonly fatal: HoldfastError[] = [];
  /** Used by the next open. */
  options: HarnessOptions;
  leasesDue = 0;
  fullChanges = 0;
  alive: boolean;
  files: SimFileSystem;
  engine: LogEngine;

  constructor(options: HarnessOptions = {}) {
    this.options = options;
    this.alive = options.alive ?? true;
    this.disk = options.disk ?? new SimDisk();
    this.random = new SeededRandom(options.seed ?? 1);
    this.files = new SimFileSystem(this.disk, this.random);
    this.engine = this.#open();
  }

  /** Stops the engine, abruptly unless `how` is `closed`, and opens a new one. */
  reopen(how: 'killed' | 'crashed' | 'closed' = 'killed', plan?: FaultPlan): void {
    if (how === 'closed') this.close();
    this.clock.stall(1);
    if (how === 'crashed') this.disk.crash(this.random);
    else this.disk.kill();
    this.clock.dropTimers();
    this.files = new SimFileSystem(this.disk, this.random, plan);
    this.engine = this.#open();
  }

  close(): void {
    let closed = 0;
    this.engine.close(() => closed++);
    this.settle();
    if (closed !== 1) throw new Error(`close completed ${closed} times`);
  }

  /** Ends the turn and finishes the syncs that it leads to. */
  settle(): void {
    this.engine.endTurn();
    this.files.finishSyncs();
    this.files.finishSyncs();
  }

  /** Advances the clock, then finishes pending syncs. */
  advance(ms: number): void {
    this.clock.advanceNow(ms);
    this.files.finishSyncs();
    this.files.finishSyncs();
  }

  enqueue(...jobs: Partial<EngineJob>[]): number[] {
    const result = this.startEnqueue(...jobs);
    this.settle();
    const { firstId, each } = resultOf(result);
    return jobs.map((_, index) => each?.ids[index] ?? firstId + index);
  }

  /** Like `enqueue`, but returns each job's full result. */
  tryEnqueue(...jobs: Partial<EngineJob>[]): { id: number; state: string; outcome: string }[] {
    const result = this.startEnqueue(...jobs);
    this.settle();
    return eachOf(resultOf(result));
  }

  startEnqueue(...jobs: Partial<EngineJob>[]): Capture<EnqueueResult> {
    const result = newCapture<EnqueueResult>();
    const filled = jobs.map((job) => ({ shape: SHAPE, payload: '{}', ...job }));
    this.engine.enqueue(inColumns(filled), captureIn(result));
    return result;
  }

  claim(request: Partial<EngineClaim> = {}): readonly ClaimedJob[] {
    const { result } = this.startClaim(request);
    this.settle();
    return resultOf(result);
  }

  startClaim(request: Partial<EngineClaim> = {}): {
    readonly result: Capture<readonly ClaimedJob[]>;
    readonly pending: Cancellable;
  } {
    const result = newCapture<readonly ClaimedJob[]>();
    const filled = { queues: ['mail'], limit: 100, leaseMs: 30_000, waitMs: 0, worker: 'worker-1', ...request };
    return { result, pending: this.engine.claim(filled, captureIn(result)) };
  }

  ack(...items: EngineAck[]): readonly SettleResult[] {
    return this.#now((result) => this.engine.ack(items, captureIn(result)));
  }

  fail(
    refs: EngineLeaseRef | readonly EngineLeaseRef[],
    ending: EngineFail['then'] = 'backoff',
    error: JobError = { class: 'TypeError', message: 'no such thing' },
  ): readonly SettleResult[] {
    const list = 'id' in refs ? [refs] : refs;
    // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
    const items = list.map(({ id, token }) => ({ id, token, error, then: ending }));
    return this.#now((result) => this.engine.fail(items, captureIn(result)));
  }

  release(...items: EngineRelease[]): readonly SettleResult[] {
    return this.#now((result) => this.engine.release(items, captureIn(result)));
  }

  extend(...items: EngineExtend[]): readonly SettleResult[] {
    return this.#now((result) => this.engine.extend(items, captureIn(result)));
  }

  note(...items: EngineNote[]): readonly SettleResult[] {
    return this.#now((result) => this.engine.note(items, captureIn(result)));
  }

  act(action: JobAction | SimpleAction, selection: Selection, by: ActionOrigin = { actor: 'olga' }): ActionOutcome {
    const filled: JobAction = typeof action === 'string' ? { kind: action } : action;
    return this.#now((result) => this.engine.act(filled, selection, by, captureIn(result)));
  }

  ids(...ids: number[]): Selection {
    return { ids: ids.map((id) => this.text(id)) };
  }

  clone(id: number, payload?: Payload, by: ActionOrigin = { actor: 'olga' }): number | undefined {
    return this.#now<CloneResult>((result) => this.engine.clone({ id: this.text(id), payload, by }, captureIn(result)))
      .id;
  }

  pause(queue: string, forMs?: number, by: ActionOrigin = { actor: 'olga' }): QueuePause {
    return this.#now((result) => this.engine.pause({ queue, forMs, by }, captureIn(result)));
  }

  resume(queue: string, by: ActionOrigin = { actor: 'olga' }): boolean {
    return this.#now((result) => this.engine.resume({ queue, by }, captureIn(result)));
  }

  /** Flips one bit in the first file that contains the text. */
  damage(text: string): void {
    for (const inode of this.disk.directory('/store').current.values()) {
      const at = Buffer.from(inode.current).indexOf(text);
      if (at === -1) continue;
      inode.current[at]! ^= 1;
      return;
    }
    throw new Error(`no file contains ${text}`);
  }

  /** The contents of all files in the store's directory. */
  storedText(): string {
    const files = [...this.disk.directory('/store').current.values()];
    return Buffer.concat(files.map(({ current }) => current)).toString('latin1');
  }

  text(id: number): string {
    return formatId(this.engine.storeTag, id);
  }

  job(id: number) {
    return this.engine.job(this.text(id));
  }

  state(id: number): string | undefined {
    return this.job(id)?.state;
  }

  /** Makes a call and runs turns until it completes. */
  #now<Value>(call: (result: Capture<Value>) => void): Value {
    const result = newCapture<Value>();
    call(result);
    this.settle();
    // An action on many jobs takes several turns.
    for (let turn = 0; turn < TURNS_MAX && result.called === 0; turn++) this.advance(0);
    return resultOf(result);
  }

  #open(): LogEngine {
    const options: EngineOptions = {
      log: {
        directory: '/store',
        segmentBytes: this.options.segmentBytes ?? 1024 * 1024,
        reserveBytes: this.options.reserveBytes ?? 0,
      },
      fileSystem: this.files,
      clock: this.clock,
      random: this.random,
      retention:
        this.options.retention === undefined
          ? retainLast(this.options.completedKept ?? 1000)
          : checkedRetention(this.options.retention),
      ...(this.options.compactionStepJobs === undefined ? {} : { compactionStepJobs: this.options.compactionStepJobs }),
      liveSessions: this.options.liveSessions,
      keepsFormat: this.options.keepsFormat,
      hasPreviousProcesses: () => this.options.hasPreviousProcesses?.() ?? false,
      onFatal: (error) => this.fatal.push(error),
      onFullChange: () => this.fullChanges++,
      onLeasesDue: () => {
        this.leasesDue++;
        if (this.alive) this.engine.expireLeases();
      },
    };
    return LogEngine.open(options);
  }
}

/** Expands either form of an enqueue result to one entry per job. */
export function eachOf({ firstId, scheduled, each }: EnqueueResult): { id: number; state: string; outcome: string }[] {
  if (each === undefined) {
    return Array.from(scheduled, (waits, index) => {
      return { id: firstId + index, state: waits === 1 ? 'scheduled' : 'ready', outcome: 'created' };
    });
  }
  return Array.from(each.ids, (id, index) => {
    return { id, state: stateName(each.states[index]!), outcome: OUTCOMES[each.outcomes[index]!]! };
  });
}

export function newCapture<Value>(): Capture<Value> {
  return { called: 0, error: undefined, value: undefined };
}

export function captureIn<Value>(result: Capture<Value>) {
  return (error: HoldfastError | undefined, value: Value | undefined): void => {
    result.called++;
    result.error = error;
    result.value = value;
  };
}

export function resultOf<Value>(result: Capture<Value>): Value {
  if (result.error !== undefined) throw result.error;
  if (result.called !== 1 || result.value === undefined)
    throw new Error(`expected one result, but the callback ran ${result.called} times`);
  return result.value;
}
