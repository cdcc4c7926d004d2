import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Queue } from '../../producer/queue.js';
import { startWorker } from '../../start-worker.js';

const MINUTE = 60_000;
const backoff = { kind: 'fixed', baseMs: MINUTE };

/** Enqueues `count` jobs at once, and runs them for ten minutes. */
async function run(count, jobOptions, workerOptions) {
  const clock = new VirtualClock({ wallMs: 0 });
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const queue = new Queue('q', { store });
  await queue.enqueueMany(Array.from({ length: count }, (_, payload) => ({ name: 'call', payload, ...jobOptions })));
  const worker = startWorker({ store, queue: 'q', clock, graceMs: 0, ...workerOptions(clock) });
  for (const event of ['failed', 'dead']) worker.on(event, () => {});
  onTestFinished(() => worker.close().then(() => store.close()));
  await settled();
  await clock.advance(10 * MINUTE);
  return queue.counts();
}

describe('a fixed backoff', () => {
  it.each([
    ['a job', { backoff }, (call) => call()],
    ['a step', {}, (call, step) => step.run('call', call, { backoff })],
    ['a step that inherits it', { backoff }, (call, step) => step.run('call', call)],
  ])('delays the retry of %s by up to a quarter more, and never by less', async (_, options, through) => {
    const [failed, waitsMs] = [new Set(), []];
    await run(20, options, (clock) => ({
      handler: ({ id }, { step }) =>
        through(() => {
          if (failed.has(id)) return waitsMs.push(clock.now());
          failed.add(id);
          throw new Error('Down.');
        }, step),
    }));
    expect(new Set(waitsMs).size).toBe(20);
    expect(Math.min(...waitsMs)).toBeGreaterThanOrEqual(MINUTE);
    expect(Math.max(...waitsMs)).toBeLessThanOrEqual(1.25 * MINUTE);
  });

  it('spreads jobs that failed together, so that they get past a rate limit', async () => {
    const calls = {};
    const { completed } = await run(200, { backoff, maxAttempts: 5 }, (clock) => ({
      handler() {
        const window = Math.floor(clock.now() / 10_000);
        calls[window] = (calls[window] ?? 0) + 1;
        if (calls[window] > 25) throw new Error('Status 429.');
      },
    }));
    expect(completed).toBeGreaterThanOrEqual(190);
  });

  it('separates the jobs of a chunk from a bad one', async () => {
    function handler(jobs) {
      if (jobs.some(({ payload }) => payload === 7)) throw new Error('Status 400.');
    }
    const counts = await run(100, { backoff }, () => ({ chunks: { call: { size: 100, waitMs: 50, handler } } }));
    expect(counts.completed).toBe(99);
  });
});
