import { Queue, startWorker } from '@holdfast/core';
import { type StoreLocation, withTemporaryStore } from '../../runner/temporary-store.js';
import { CONCURRENCY, measureRates, type Rates, threeSteps } from './rates.js';

export function holdfastRates(location: StoreLocation, durationMs: number): Promise<Rates> {
  return withTemporaryStore(location, async (store) => {
    const queue = new Queue('steps', { store });
    const callers = new Map<number, (result: number) => void>();
    const onCompleted = new Map<string, () => void>();
    const worker = startWorker({
      store,
      queue: queue.name,
      concurrency: CONCURRENCY,
      async handler({ id, payload }, { step }) {
        const number = Number(payload);
        const result = await threeSteps(number, (name, callback) => step.run(name, callback));
        onCompleted.set(id, () => take(callers, number)(result));
        return result;
      },
    });
    worker.on('completed', ({ job }) => take(onCompleted, job.id)());
    // Callers are found by payload, because a job can start before its enqueue returns the id.
    const runJob = (number: number) =>
      new Promise((resolve, reject) => {
        callers.set(number, resolve);
        queue.enqueue('count', number).catch(reject);
      });
    try {
      return await measureRates(runJob, durationMs);
    } finally {
      await worker.close();
    }
  });
}

function take<Key, Value>(map: Map<Key, Value>, key: Key): Value {
  const value = map.get(key)!;
  map.delete(key);
  return value;
}
