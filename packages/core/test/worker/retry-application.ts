import { backgroundTasksOf, storeView } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { onTestFinished } from 'vitest';
import { Queue } from '../../src/producer/queue.js';
import { mergedDefaults } from '../../src/queue-settings/rules/job-defaults.js';
import { pause } from '../../src/runtime/delays.js';
import { Worker } from '../../src/worker/worker.js';
import { ROOT_DEFAULTS } from '../../src/worker/worker-options.js';

export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;
export const every = (baseMs: number) => ({ backoff: { kind: 'fixed', baseMs, jitter: 'none' } }) as const;

export function fail(): never {
  throw new RangeError('Down.');
}

/** A memory store on virtual time, with producers and workers that each have their application's `defaults`. */
export function retryApplication() {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  Object.assign(backgroundTasksOf(store).logger, { warn() {}, error() {} });
  const startMs = clock.now();
  const seconds = () => (clock.now() - startMs) / 1000;
  const [starts, events] = [[], []];
  let crashes = 0;
  return {
    clock,
    store,
    seconds,
    /** When each attempt started, in seconds. */
    starts,
    /** The events `failed` and `dead`. */
    events,
    work(handler, { root, view, ...options } = {}) {
      const extend = async (items) => (crashes > 0 ? items.map(() => 'ok') : store.extend(items));
      const common = { store: storeView(store, { extend, ...view }), queue: 'q', name: 'w', clock, graceMs: 0 };
      const worker = new Worker({ ...common, handler, ...options, [ROOT_DEFAULTS]: root });
      worker.on('started', () => starts.push(seconds()));
      for (const name of ['failed', 'dead']) worker.on(name, (event) => events.push({ name, ...event }));
      onTestFinished(() => Promise.all([worker.close(), clock.advance(3000)]));
      return worker.start();
    },
    /** A handler that lets its lease expire. */
    async crash() {
      crashes++;
      await pause(clock, 30_001, new AbortController().signal);
      crashes--;
    },
    async enqueue(options = {}, { root, ofQueue } = {}) {
      const defaults = (root ?? ofQueue) && mergedDefaults(root, ofQueue);
      return (await new Queue('q', { store, ...(defaults && { defaults }) }).enqueue('x', 1, options)).id;
    },
    async advance(ms: number) {
      await settled();
      await clock.advance(ms);
    },
  };
}
