import { isDeepStrictEqual } from 'node:util';
import type { Clock, JobStore } from '@holdfast/contract';
import { type BackgroundTask, backgroundTasksOf, DEFAULT_RETENTION } from '@holdfast/contract/internal';
import { retryPauseMs } from '../../runtime/delays.js';
import { FLOWS_NAMESPACE } from '../storage/flow-keys.js';
import { deleteOrphans } from './dead-members.js';
import type { Policy } from './retain-flow.js';
import { type SweepResult, sweepFlows, sweepUnreadable } from './sweep.js';

const FIRST_CLEANUP_MS = 3_600_000;
const CLEANUP_MS = 86_400_000;
/** A sweep reads every head. The next one waits this long for each, or until they have grown by this share. */
const PAUSE_MS_PER_FLOW = 10;
const GROWTH = 0.1;

/** Decides when to sweep. Age limits need no sweep, because each finished flow is due at its own deadline. */
export class Sweeper {
  readonly #store: JobStore;
  readonly #clock: Clock;
  readonly #task: BackgroundTask;
  readonly #onError: Policy['onError'];
  readonly #stop = new AbortController();
  #last: SweepResult = { remaining: 0, isComplete: true, measured: new Map() };
  #sweptUnder = DEFAULT_RETENTION;
  #mayHaveOtherSettings = true;
  /** The flows that have ended since the last sweep, and may have displaced others. */
  #ends = 0;
  #failures = 0;
  #pausedUntilMs = 0;
  #cleanupAtMs: number;
  #running: Promise<void> | undefined;

  constructor(store: JobStore, clock: Clock, onError: Policy['onError']) {
    this.#onError = onError;
    this.#store = store;
    this.#clock = clock;
    this.#task = backgroundTasksOf(store).create('flow retention', { critical: false });
    this.#cleanupAtMs = clock.monotonicMs() + FIRST_CLEANUP_MS;
  }

  /** Infinity while a sweep is running. */
  get dueInMs(): number {
    if (this.#running !== undefined) return Number.POSITIVE_INFINITY;
    const nowMs = this.#clock.monotonicMs();
    if (this.#failures > 0) return this.#pausedUntilMs - nowMs;
    if (this.#mayHaveOtherSettings || this.#ends > this.#last.remaining * GROWTH) return 0;
    return (this.#hasWork ? this.#pausedUntilMs : this.#cleanupAtMs) - nowMs;
  }

  get #hasWork(): boolean {
    return this.#ends > 0 || !this.#last.isComplete;
  }

  async readPolicy(): Promise<Policy> {
    return { retention: await this.#store.retentionInForce(), store: this.#store, onError: this.#onError };
  }

  flowsEnded(count: number): void {
    this.#ends += count;
  }

  settingsChanged(): void {
    this.#mayHaveOtherSettings = true;
  }

  /** Does any pending work, after the sweep that is running. Failures are reported in the store's health. */
  async run(): Promise<void> {
    while (this.#running !== undefined) await this.#running;
    if (this.#stop.signal.aborted) return;
    this.#running = this.#sweep()
      .then(
        () => {
          this.#failures = 0;
          this.#task.succeeded();
        },
        (error) => {
          this.#pausedUntilMs = this.#clock.monotonicMs() + retryPauseMs(++this.#failures) + this.#last.remaining;
          if (!this.#stop.signal.aborted) this.#task.failed(error);
        },
      )
      .finally(() => {
        this.#running = undefined;
      });
    await this.#running;
  }

  stop(): void {
    this.#stop.abort();
    this.#task.reset();
  }

  async #sweep(): Promise<void> {
    const store = this.#store;
    this.#mayHaveOtherSettings = false;
    const policy = await this.readPolicy();
    const cleansUp =
      this.#cleanupAtMs <= this.#clock.monotonicMs() || !isDeepStrictEqual(policy.retention, this.#sweptUnder);
    if (!cleansUp && !this.#hasWork) return;
    const ends = this.#ends;
    this.#last = await sweepFlows(store, policy, this.#last, this.#stop.signal);
    this.#ends -= ends;
    this.#pausedUntilMs = this.#clock.monotonicMs() + (this.#last.remaining + 1) * PAUSE_MS_PER_FLOW;
    if (!cleansUp) return;
    const { nowMs } = await store.entries({ namespace: FLOWS_NAMESPACE, keys: [] });
    await sweepUnreadable(store, policy, nowMs);
    await deleteOrphans(store, policy.retention, nowMs);
    this.#sweptUnder = policy.retention;
    this.#cleanupAtMs = this.#clock.monotonicMs() + CLEANUP_MS;
  }
}
