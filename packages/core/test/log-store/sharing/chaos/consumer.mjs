import { EventEmitter, once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { monotonicMs } from '../../../torture/children/journal.mjs';
import { keyOf } from './producer.mjs';

/** @typedef {import('@holdfast/contract').LeasedJob} LeasedJob */

/** Longer than any run, so such a lease ends only through its holder, however slow the machine is. */
const LONG_LEASE_MS = 3_600_000;
const SHORT_LEASE_MS = 100;
const ERROR = { class: 'Error', message: 'Failed on purpose.' };

/** Claims and settles jobs. One job is always kept running, so that every fault finds a lease in this process. */
export class Consumer {
  keepsOneJob = true;
  #store;
  #recorder;
  #random;
  /** @type {LeasedJob | undefined} */
  #kept;
  #events = new EventEmitter();

  /**
   * @param {import('@holdfast/core').LogStore} store
   * @param {import('./recorder.mjs').Recorder} recorder
   * @param {import('@holdfast/testing').SeededRandom} random
   */
  constructor(store, recorder, random) {
    this.#store = store;
    this.#recorder = recorder;
    this.#random = random;
  }

  async run() {
    await Promise.all([this.#work(['mail', 'awaited'], LONG_LEASE_MS), this.#work(['expiring'], SHORT_LEASE_MS)]);
  }

  /** Acks the job that was kept running, and waits until another has taken its place. */
  async finishKeptJob() {
    const job = this.#kept;
    this.#kept = undefined;
    const replaced = this.keepsOneJob ? once(this.#events, 'kept') : undefined;
    if (job !== undefined) await this.#settle('ack', job);
    await replaced;
  }

  /**
   * @param {readonly string[]} queues
   * @param {number} leaseMs
   */
  async #work(queues, leaseMs) {
    const recorder = this.#recorder;
    while (!recorder.isClosing) {
      const expiresAtMs = leaseMs === SHORT_LEASE_MS ? monotonicMs() + leaseMs : undefined;
      const request = { queues, leaseMs, limit: 1 + this.#random.below(8), waitMs: 50, worker: recorder.name };
      const leased = await recorder.call('claim', () => this.#store.claim(request));
      if (leased === undefined) await pause(10);
      if (!leased?.length) continue;
      const jobs = leased.map((job) => ({ id: job.id, token: job.token, attempt: job.attempt, key: keyOf(job) }));
      recorder.note({ event: 'claimed', jobs, expiresAtMs });
      await Promise.all(leased.map((job) => this.#handle(job)));
    }
  }

  /** @param {LeasedJob} job */
  async #handle(job) {
    const random = this.#random;
    if (job.attempt > 1) await this.#noteEarlierAttempts(job);
    if (this.keepsOneJob && this.#kept === undefined && job.queue === 'mail') {
      this.#kept = job;
      this.#events.emit('kept');
      return;
    }
    // Abandoned, so that the lease expires.
    if (job.queue === 'expiring' && random.chance(0.2)) return;
    if (random.chance(0.2)) await this.#settle('extend', job);
    if (random.chance(0.2)) await pause(random.below(10));
    await this.#settle(random.chance(0.8) ? 'ack' : random.pick(['fail', 'release']), job);
  }

  /** @param {LeasedJob} job */
  async #noteEarlierAttempts({ id, token, queue }) {
    // The history of a job with a short lease can change while it is read.
    if (queue === 'expiring') return;
    const detail = await this.#recorder.call('job', () => this.#store.job(id));
    if (detail === undefined || this.#recorder.isClosing) return;
    const earlier = detail.attemptLog
      .slice(0, -1)
      .map(({ attempt, worker, outcome }) => ({ attempt, worker, outcome }));
    this.#recorder.note({ event: 'attempts', token, earlier });
  }

  /**
   * @param {import('./events.js').SettleKind} kind
   * @param {LeasedJob} job
   */
  #settle(kind, job) {
    const { id, token, leaseMs } = job;
    const calls = {
      ack: () => this.#store.ack([{ id, token, result: keyOf(job) }]),
      // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
      fail: () => this.#store.fail([{ id, token, error: ERROR, then: 'backoff' }]),
      release: () => this.#store.release([{ id, token }]),
      extend: () => this.#store.extend([{ id, token, leaseMs }]),
    };
    return this.#recorder.call(kind, async () => {
      this.#recorder.note({ event: 'settle', token, kind });
      const [result = 'missing'] = await calls[kind]();
      this.#recorder.note({ event: 'settled', token, kind, result });
    });
  }
}
