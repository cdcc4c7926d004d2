import { randomInt } from 'node:crypto';
import { type Clock, type EntryStore, type FlowId, HoldfastError } from '@holdfast/contract';
import {
  type BackgroundTask,
  backgroundTasksOf,
  type OptionKinds,
  RETENTION_NAMESPACE,
  readOptions,
} from '@holdfast/contract/internal';
import { checkInteger, NOTICES_NAMESPACE } from '@holdfast/contract/rules';
import { Alarm } from '../../runtime/alarm.js';
import { runInCurrentContext } from '../../runtime/context-runner.js';
import { endsWithin, retryPauseMs } from '../../runtime/delays.js';
import { Emitter, warn } from '../../runtime/emitter.js';
import { type CoordinatorStore, checkFlowSupport } from '../flow-support.js';
import { Sweeper } from '../retention/sweeper.js';
import { FLOWS_NAMESPACE } from '../storage/flow-keys.js';
import { type PassResult, runPass } from './pass.js';

export interface CoordinatorOptions {
  /** An open store. Closing the coordinator does not close it. */
  readonly store: CoordinatorStore;
  /** The source of timers. The store's own clock decides when a deadline has passed. */
  readonly clock: Clock;
  /** Lets the process exit while the coordinator is waiting. Default: false. */
  readonly unref?: boolean;
  /**
   * The longest sleep, which bounds the effect of a clock change or a lost notification. From 1 second to 24 hours;
   * default 60 seconds.
   */
  readonly maintenanceMs?: number;
}

export interface CoordinatorEvents {
  /**
   * Flows could not be advanced. A failure of the store is emitted once until it recovers, and the coordinator keeps
   * trying. `flow` is set if only that flow is affected.
   */
  readonly error: { readonly error: unknown; readonly flow?: FlowId };
}

const OPTIONS: OptionKinds<CoordinatorOptions> = {
  store: 'other',
  clock: 'other',
  unref: 'flag',
  maintenanceMs: 'number',
};
const MAINTENANCE_MS = 60_000;
const MAINTENANCE_MS_MAX = 86_400_000;
const CONFLICT_PAUSE_MS_MAX = 250;
/** How long `close` waits for the store, in case it is unavailable or busy. */
const CLOSE_MS = 2000;

/**
 * Advances the flows and batches of a store: it records how their jobs ended, and releases or ends the jobs that wait
 * for those. Any number of coordinators can run at once, without a leader. Every worker runs one already; create your
 * own with `startCoordinator` or `createCoordinator`.
 */
export class Coordinator {
  readonly #store: EntryStore;
  readonly #clock: Clock;
  readonly #maintenanceMs: number;
  readonly #changes: Alarm;
  readonly #task: BackgroundTask;
  readonly #sweeper: Sweeper;
  /** Rung only by `stop`, so that changes do not cut a backoff short. */
  readonly #backoff: Alarm;
  readonly #events: Emitter<CoordinatorEvents>;
  #latestPass: Promise<unknown> = Promise.resolve();
  #subscriptions: (() => void)[] | undefined;
  #isStarted = false;
  #isStopped = false;
  #closed: Promise<void> | undefined;

  /** @throws InvalidArgumentError if the store does not support flows */
  constructor(options: CoordinatorOptions, runInContext = runInCurrentContext) {
    const {
      store,
      clock,
      unref = false,
      maintenanceMs = MAINTENANCE_MS,
    } = readOptions('a coordinator', options, OPTIONS);
    checkFlowSupport(store);
    checkInteger('maintenanceMs', maintenanceMs, 1000, MAINTENANCE_MS_MAX);
    this.#events = new Emitter(runInContext);
    this.#store = store;
    this.#task = backgroundTasksOf(store).create('flow coordinator', { critical: true });
    this.#sweeper = new Sweeper(store, clock, (error, flow) => this.#report({ error, flow }));
    this.#clock = clock;
    this.#maintenanceMs = maintenanceMs;
    this.#changes = new Alarm(clock, unref);
    this.#backoff = new Alarm(clock, unref);
  }

  /** Adds an event listener and returns a function that removes it. Unobserved errors become process warnings. */
  on<Name extends keyof CoordinatorEvents>(name: Name, listener: (event: CoordinatorEvents[Name]) => void): () => void {
    return this.#events.on(name, listener);
  }

  /** Starts advancing flows in the background, unless it was already started or stopped. */
  start(): this {
    if (!this.#isStarted) void this.#run();
    this.#isStarted = true;
    return this;
  }

  /**
   * Advances flows until nothing is left to do, or until the coordinator is stopped. It need not be started, and uses
   * no timers, so a test can call this instead.
   * @returns whether there was anything to do
   * @throws the errors of the store
   */
  async runUntilIdle(): Promise<boolean> {
    const hadWork = await this.drain();
    await this.#sweeper.run();
    return (await this.drain()) || hadWork;
  }

  /** Like `runUntilIdle`, but without the retention sweep, which reads all flows. @internal */
  async drain(): Promise<boolean> {
    let hadWork = false;
    while ((await this.#pass()).outcome !== 'idle') hadWork = true;
    return hadWork;
  }

  /** Stops without waiting for the store. A pass that is already under way may still succeed. */
  stop(): void {
    this.#isStopped = true;
    this.#task.reset();
    this.#sweeper.stop();
    for (const unsubscribe of this.#subscriptions?.splice(0) ?? []) unsubscribe();
    this.#changes.ring();
    this.#backoff.ring();
  }

  /** Handles the jobs that have already ended, then stops. Resolves within 2 seconds even if the store hangs. */
  close(): Promise<void> {
    this.#closed ??= endsWithin(this.#clock, CLOSE_MS, this.drain()).then(() => this.stop());
    return this.#closed;
  }

  async #run(): Promise<void> {
    let failures = 0;
    let conflicts = 0;
    while (!this.#isStopped) {
      try {
        this.#subscriptions ??= [NOTICES_NAMESPACE, FLOWS_NAMESPACE, RETENTION_NAMESPACE].map((namespace) =>
          this.#store.onEntriesChanged(namespace, () => {
            if (namespace === RETENTION_NAMESPACE) this.#sweeper.settingsChanged();
            this.#changes.ring();
          }),
        );
        // Not awaited, so that a long sweep does not delay any job.
        if (this.#sweeper.dueInMs <= 0) void this.#sweeper.run().then(() => this.#changes.ring());
        this.#changes.reset();
        const result = await this.#pass();
        failures = 0;
        this.#task.succeeded();
        conflicts = result.outcome === 'conflict' ? conflicts + 1 : 0;
        if (result.outcome === 'idle') await this.#sleep(result.nextDueInMs);
        else if (conflicts > 1) await this.#backoff.sleep(conflictPauseMs(conflicts));
      } catch (error) {
        if (error instanceof HoldfastError && error.code === 'STORE_CLOSED') this.stop();
        if (failures++ === 0 && !this.#isStopped) this.#report({ error });
        if (!this.#isStopped) this.#task.failed(error);
        await this.#backoff.sleep(retryPauseMs(failures));
      }
    }
  }

  async #sleep(nextDueInMs: number): Promise<void> {
    const sweepInMs = this.#sweeper.dueInMs;
    if (sweepInMs > 0) await this.#changes.sleep(Math.min(nextDueInMs, sweepInMs, this.#maintenanceMs));
  }

  /** Passes take turns, because concurrent ones would only conflict. */
  #pass(): Promise<PassResult> {
    const run = async (): Promise<PassResult> => {
      if (this.#isStopped) return { outcome: 'idle', nextDueInMs: 0 };
      return runPass(this.#store, this.#sweeper, (error, flow) =>
        this.#report(flow === undefined ? { error } : { error, flow }),
      );
    };
    const pass = this.#latestPass.then(run, run);
    this.#latestPass = pass;
    return pass;
  }

  #report(event: CoordinatorEvents['error']): void {
    if (!this.#events.emit('error', event)) warn(event.error);
  }
}

/**
 * Repeated conflicts mean that another process is doing the work. The jitter keeps the losers from returning together.
 */
function conflictPauseMs(conflicts: number): number {
  const longestMs = Math.min(CONFLICT_PAUSE_MS_MAX, 5 * 2 ** conflicts);
  return randomInt(longestMs / 2, longestMs);
}
