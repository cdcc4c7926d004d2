import {
  type AlertNotification,
  type AlertThresholds,
  type RetentionOptions,
  UnrecoverableError,
} from '@holdfast/contract';
import { MemoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { onTestFinished } from 'vitest';
import { incidentWrite } from '../../src/history/incidents/incident-table.js';
import { startHistory } from '../../src/history/start-history.js';
import { Operator } from '../../src/operator/start-operator.js';
import { Queue } from '../../src/producer/queue.js';
import { Limits } from '../../src/queue-settings/limits/limits.js';
import { startWorker, type Worker } from '../../src/start-worker.js';

export const SECOND = 1000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
/** A story simulates up to eight hours, which takes long on a busy machine. */
export const STORY_OPTIONS = { timeout: 4 * MINUTE };
export const QUEUE = 'shop';
export const ERROR = 'The provider is down';

export const succeed = () => {};
export const bounce = () => Promise.reject(new UnrecoverableError('The mailbox does not exist'));
export const retryEvery = (baseMs: number) => ({
  maxAttempts: null,
  backoff: { kind: 'fixed', baseMs, jitter: 'none' },
});
export const isCritical = ({ severity }: DeliveredAlert) => severity === 'critical';
export const isFiring = ({ clearedAtMs }: DeliveredAlert) => clearedAtMs === undefined;

type DeliveredAlert = AlertNotification['alerts'][number] & { readonly deliveredAtMs: number };

export interface AppOptions {
  readonly thresholds?: AlertThresholds;
  readonly retention?: RetentionOptions;
}

/** An application with one queue, its workers, history and alerts, on virtual time. */
export class App {
  readonly clock = new VirtualClock();
  readonly store: MemoryStore;
  readonly queue: Queue;
  readonly delivered: DeliveredAlert[] = [];
  /** While it is set, `call` fails and `hang` does not return. */
  isBroken = false;
  failedCalls = 0;
  readonly #startMs = this.clock.now();
  readonly #thresholds: AlertThresholds | undefined;
  readonly #workers = new Map<object, Worker>();
  #alerts: { stop(): Promise<void> };
  #workersStarted = 0;
  #stopMonitoring: () => Promise<unknown> = async () => {};

  constructor({ thresholds, retention }: AppOptions) {
    this.store = new MemoryStore({ clock: this.clock, random: new SeededRandom(1), retention });
    this.queue = new Queue(QUEUE, { store: this.store });
    this.#thresholds = thresholds;
    onTestFinished(async () => {
      await this.stopWorkers();
      await this.#finish(this.#stopMonitoring());
      await this.store.close();
    });
  }

  /** A call to an external provider. */
  readonly call = () => {
    if (!this.isBroken) return;
    this.failedCalls++;
    throw new Error(ERROR);
  };

  readonly hang = async (_job, { signal }) => {
    while (this.isBroken) await this.sleep(MINUTE, signal);
  };

  /** @returns a handler that succeeds after `ms` */
  takes(ms: number) {
    return (_job, { signal }) => this.sleep(ms, signal);
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const abort = () => reject(signal.reason);
      signal?.addEventListener('abort', abort);
      this.clock.setTimer(ms, () => resolve(signal?.removeEventListener('abort', abort)));
    });
  }

  /** Starts a worker with handlers by job name, or with one handler for all names. */
  work(handlers: object, options: object = {}): void {
    this.#startWorker({ [typeof handlers === 'function' ? 'handler' : 'handlers']: handlers, ...options });
  }

  add(length: number, name: string, options: object = {}) {
    return this.queue.enqueueMany(Array.from({ length }, (_, payload) => ({ name, payload, ...options })));
  }

  /** Calls `action` immediately and then periodically, also during restarts. */
  every(ms: number, action: (round: number) => unknown, round = 0): void {
    action(round);
    this.clock.setTimer(ms, () => this.every(ms, action, round + 1));
  }

  /** Keeps enqueuing jobs, whose payloads count up from 0. */
  addEvery(ms: number, name: string, options: object = {}): void {
    this.every(ms, (round) => this.queue.enqueue(name, round, options));
  }

  limit(limits: object) {
    return new Limits(this.store).declare({ queues: { [QUEUE]: limits } });
  }

  /** The number of jobs in each state, and of failed calls, which show that a story stages what it says. */
  async facts() {
    return { ...(await this.queue.counts()), failedCalls: this.failedCalls };
  }

  async stopWorkers(): Promise<void> {
    await this.#finish(Promise.all([...this.#workers.values()].map((worker) => worker.close())));
    this.#workers.clear();
  }

  /** Replaces the workers, while alerts keep running as they do in another process. */
  async restartWorkers(downMs: number): Promise<void> {
    const workers = [...this.#workers.keys()];
    await this.stopWorkers();
    await this.clock.advance(downMs);
    for (const options of workers) this.#startWorker(options);
  }

  /** Leaves what a process does that is killed during a job, `upMs` after its start. */
  async crash(upMs: number): Promise<void> {
    const atMs = this.clock.now();
    const process = { host: 'web', pid: ++this.#workersStarted };
    const incidents = [
      { kind: 'started', atMs: atMs - upMs, process },
      { kind: 'crashed', atMs, lastSeenAtMs: atMs, process },
    ];
    await this.store.commit({ writes: incidents.map((incident) => incidentWrite(incident, String(process.pid))) });
    await this.store.claim({ queues: [QUEUE], limit: 1, leaseMs: 30 * SECOND, worker: `web:${process.pid}` });
  }

  /** Shuts down gracefully and starts again. Only the store survives. */
  async restart(downMs = 5 * SECOND): Promise<void> {
    const workers = [...this.#workers.keys()];
    await this.stopWorkers();
    await this.#finish(this.#stopMonitoring());
    await this.clock.advance(downMs);
    this.monitor();
    for (const options of workers) this.#startWorker(options);
  }

  /** Silences an alert, as an operator in another process would. */
  silence({ key }: DeliveredAlert, durationMs: number) {
    const { alerts } = new Operator({ store: this.store, clock: this.clock, warn() {} });
    return alerts.silence(key, durationMs, { actor: 'ada', role: 'operator' });
  }

  /** The alerts that the receiver considers open, as they were last delivered. */
  openAlerts(): DeliveredAlert[] {
    return [...new Map(this.delivered.map((alert) => [alert.id, alert])).values()].filter(isFiring);
  }

  /** Adds the delivered alerts to the message of an assertion. */
  explain(expectation: string): string {
    const lines = this.delivered.slice(0, 12).map((alert) => {
      const minute = ((alert.deliveredAtMs - this.#startMs) / MINUTE).toFixed(1);
      return `[minute ${minute}, ${isFiring(alert) ? alert.severity : 'cleared'}] ${alert.plainText}`;
    });
    return `${expectation}. Delivered: ${lines.join(' ') || 'nothing'}`;
  }

  /** Starts the history and the alerts. */
  monitor(): void {
    const history = startHistory({ store: this.store, clock: this.clock });
    this.#startAlerts();
    this.#stopMonitoring = () => Promise.all([this.#alerts.stop(), history.close()]);
  }

  /** Moves the checks away from the writes of the history, as they are in another process. */
  async restartAlertsAfter(ms: number): Promise<void> {
    await this.#finish(this.#alerts.stop());
    await this.clock.advance(ms);
    this.#startAlerts();
  }

  #startAlerts(): void {
    const { store, clock } = this;
    const deliver = (_message, _signal, { alerts }: AlertNotification) => {
      this.delivered.push(...alerts.map((alert) => ({ ...alert, deliveredAtMs: clock.now() })));
    };
    const operator = new Operator({ store, clock, thresholds: this.#thresholds, warn() {} });
    this.#alerts = operator.alerts.monitor({ label: 'production', clock, deliver });
  }

  #startWorker(options: object): void {
    const { store, clock } = this;
    const worker = startWorker({ store, clock, queue: QUEUE, name: `worker-${++this.#workersStarted}`, ...options });
    // Without a listener, each death is logged.
    worker.on('dead', () => {});
    this.#workers.set(options, worker);
  }

  async #finish(closing: Promise<unknown>): Promise<void> {
    let isClosed = false;
    const closed = closing.finally(() => {
      isClosed = true;
    });
    await this.clock.advance(0);
    while (!isClosed) await this.clock.advance(SECOND);
    await closed;
  }
}
