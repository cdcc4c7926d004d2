import type { JobId } from '@holdfast/contract';
import { onTestFinished, vi } from 'vitest';
import type { Queue } from '../../src/producer/queue.js';
import { STREAMS_NAMESPACE } from '../../src/streams/storage/stream-records.js';
import type { Job, StreamContext } from '../../src/worker/handlers/handler.js';
import { stepFixture } from '../steps/step-fixture.js';

export const RETRIES = { maxAttempts: 5, backoff: { kind: 'fixed', baseMs: 1000, jitter: 'none' } } as const;

/** The script also receives the number of its run, starting at 1. */
export function streamFixture(
  script: (context: StreamContext, run: number, job: Job) => unknown,
  options?: Parameters<typeof stepFixture>[1],
) {
  let runs = 0;
  const fixture = stepFixture((_, job, context) => script(context as StreamContext, ++runs, job), options);
  const keys = async () =>
    (await fixture.store.entries({ namespace: STREAMS_NAMESPACE, prefix: '', limit: 1000 })).entries.map(
      ({ key }) => key,
    );
  return Object.assign(fixture, {
    streamKeys: keys,
    follow: (id: JobId, after?: string) => follow(fixture.queue, id, after),
    /** Advances time until the job has ended, and returns what a new reader then gets. */
    async finish(id: JobId) {
      const hasEnded = async () => /completed|dead|cancelled/.test((await fixture.queue.job(id))?.state ?? 'dead');
      for (let second = 0; second < 100 && !(await hasEnded()); second++) await fixture.advance(1000);
      return follow(fixture.queue, id).ended;
    },
  });
}

/** Applies updates as a browser does. */
export function follow(queue: Pick<Queue, 'stream'>, id: JobId, after?: string) {
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const view = { values: [] as unknown[], dropped: 0, resets: 0, cursor: after, end: undefined, incomplete: false };
  const ended = (async () => {
    for await (const update of queue.stream(id, { after, signal: stop.signal })) {
      const { values, reset, cursor, end, incomplete, dropped = 0 } = update;
      view.dropped = dropped + (reset ? 0 : view.dropped);
      const all = reset ? [...values] : view.values.concat(values);
      Object.assign(view, { values: all, resets: view.resets + Number(reset), cursor, end, incomplete: !!incomplete });
    }
    return view;
  })();
  ended.catch(() => {});
  const has = (count: number) => vi.waitUntil(() => view.values.length === count, { interval: 5, timeout: 10_000 });
  return Object.assign(view, { ended, has });
}

export function words(prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `${prefix}${index} `);
}

/** Resolves once the store has received the batch with the values that were just written. */
export function nextBatch(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 60));
}
