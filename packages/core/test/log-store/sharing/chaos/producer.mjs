import { setTimeout as pause } from 'node:timers/promises';

/** @typedef {import('@holdfast/contract').NewJob} NewJob */

const BACKLOG_MAX = 200;
const DEDUPE_KEYS = 8;

/** Enqueues jobs in every way, one call at a time. A payload is a unique key followed by padding. */
export class Producer {
  isStopped = false;
  #store;
  #recorder;
  #random;
  #jobs = 0;
  #calls = 0;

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
    await Promise.all([this.#repeat(() => this.#enqueueSome()), this.#repeat(() => this.#enqueueAndWait())]);
  }

  /** Counts the unfinished jobs of all processes. */
  async backlog() {
    const queues = (await this.#recorder.call('queues', () => this.#store.queues())) ?? [];
    return queues.reduce((sum, { counts }) => sum + counts.scheduled + counts.ready + counts.leased, 0);
  }

  /** @param {() => Promise<void>} step */
  async #repeat(step) {
    while (!this.isStopped) {
      await step();
      await pause(this.#random.below(20));
    }
  }

  async #enqueueSome() {
    const random = this.#random;
    const kind = random.pick(['plain', 'bulk', 'delayed', 'deduplicated', 'requestId', 'expiring']);
    if (kind === 'bulk' && (await this.backlog()) > BACKLOG_MAX) return;
    const length = kind === 'bulk' || kind === 'requestId' ? 1 + random.below(8) : 1;
    const jobs = Array.from({ length }, () => ({
      ...this.#job(kind === 'expiring' ? 'expiring' : 'mail'),
      ...(kind === 'delayed' ? { delayMs: 1 + random.below(200) } : {}),
      ...(kind === 'deduplicated' ? { dedupe: { key: `key ${random.below(DEDUPE_KEYS)}` }, delayMs: 50 } : {}),
    }));
    await this.#enqueue(jobs, kind === 'requestId' ? { requestId: `${this.#recorder.name}.${this.#jobs}` } : {});
  }

  /** The `awaited` queue retains every completed job, so the result is there however late the wait resumes. */
  async #enqueueAndWait() {
    const recorder = this.#recorder;
    const job = this.#job('awaited');
    const id = (await this.#enqueue([job], {}))?.[0]?.id;
    if (id === undefined) return;
    const end = await recorder.call('waitForEnd', async () => this.#store.waitForEnd?.('awaited', id));
    if (end === undefined) return;
    if (end.state !== 'completed' || end.result !== keyOf(job)) {
      recorder.problem(`waiting for job ${id} (${keyOf(job)}) returned ${JSON.stringify(end)}`);
    }
    const removed = await recorder.call('remove', () => this.#store.remove({ ids: [id] }, { actor: recorder.name }));
    if (removed !== undefined && removed.done !== 1) {
      recorder.problem(`removing job ${id} returned ${JSON.stringify(removed)}`);
    }
  }

  /**
   * @param {readonly NewJob[]} jobs
   * @param {import('@holdfast/contract').EnqueueOptions} options
   */
  #enqueue(jobs, options) {
    const recorder = this.#recorder;
    return recorder.call('enqueue', async () => {
      const call = ++this.#calls;
      const requested = jobs.map((job) => ({ key: keyOf(job), dedupeKey: job.dedupe?.key }));
      recorder.note({ event: 'enqueue', call, jobs: requested });
      const results = await this.#store.enqueue(jobs, options);
      recorder.note({ event: 'enqueued', call, results });
      return results;
    });
  }

  /**
   * @param {string} queue
   * @returns {NewJob}
   */
  #job(queue) {
    const payload = `${this.#recorder.name}.${++this.#jobs} ${'x'.repeat(this.#random.below(1000))}`;
    return { queue, name: 'send', payload, maxAttempts: null, backoff: { kind: 'fixed', baseMs: 5 } };
  }
}

/** @param {{ payload: import('@holdfast/contract').Payload }} job */
export function keyOf({ payload }) {
  return String(payload).split(' ', 1)[0] ?? '';
}
