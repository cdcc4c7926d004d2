import type { EngineJob, EngineJobs } from '../../../src/log-store/engine/engine-calls.js';
import { countOf, shapeOf } from '../../../src/log-store/engine/enqueue/engine-jobs.js';
import { PayloadColumnReader } from '../../../src/log-store/protocol/payload-column.js';

/** Converts columnar jobs back to objects. */
export function listedJobs(jobs: EngineJobs): EngineJob[] {
  const payloads = new PayloadColumnReader(jobs.payloads);
  return Array.from({ length: countOf(jobs) }, (_, index) => ({
    shape: shapeOf(jobs, index),
    payload: payloads.nextOwned(),
    delayMs: given(jobs.delaysMs?.[index]),
    runAtMs: given(jobs.runAtsMs?.[index]),
    expiresInMs: given(jobs.expiresInMs?.[index]),
    extras: jobs.extras?.[index],
    dedupe: jobs.dedupes?.[index],
    group: jobs.groups?.[index],
    cost: given(jobs.costs?.[index]),
  }));
}

function given(value: number | undefined): number | undefined {
  return value === undefined || Number.isNaN(value) ? undefined : value;
}
