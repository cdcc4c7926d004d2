import type { Enqueued, JobStore } from '@holdfast/contract';

const BATCH = 1000;
const CONCURRENT_CALLS = 4;

/** Enqueues `jobs` jobs and returns the middle one. */
export async function fill(
  store: JobStore,
  jobs: number,
  jobOf: (index: number) => { readonly queue: string; readonly name: string },
): Promise<Enqueued | undefined> {
  let next = 0;
  let middle: Enqueued | undefined;
  const loop = async () => {
    while (next < jobs) {
      const first = next;
      next += BATCH;
      const batch = Array.from({ length: Math.min(BATCH, jobs - first) }, (_, at) => jobOf(first + at));
      const enqueued = await store.enqueue(batch.map((job) => ({ ...job, payload: '{"order":"A-4711"}' })));
      if (first <= jobs / 2 && jobs / 2 < first + BATCH) middle = enqueued[0];
    }
  };
  await Promise.all(Array.from({ length: CONCURRENT_CALLS }, loop));
  return middle;
}
