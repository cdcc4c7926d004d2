import assert from 'node:assert/strict';
import type { Job } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe } from '../model.js';
import type { Process } from '../process.js';
import { CHUNKED_NAME } from '../scenario.js';

/**
 * Chunks, the concurrency of job names, and changes of a worker's concurrency. No limit is exceeded, and a job that has
 * failed runs its last attempt alone.
 */
export function lanes(cluster: Cluster): Feature {
  const { random, scenario, model } = cluster;
  const { concurrencyByName = {} } = scenario.worker;

  function changeConcurrency(process: Process): void {
    if (scenario.chunk === undefined) return;
    process.worker.concurrency = random.pick([1, 3, 100]);
    cluster.log(`${process.name} has a concurrency of ${process.worker.concurrency}`);
  }

  return {
    operations: [{ weight: 2, run: changeConcurrency }],
    onHandlerCall(jobs, process) {
      const [{ name }] = jobs as [Job];
      const labels = describe(...jobs.map(({ id }) => model.job(id)));
      const sizeMax = (name === CHUNKED_NAME && scenario.chunk?.size) || 1;
      assert(jobs.length <= sizeMax, `One call has too many jobs: ${labels}.`);
      const hasLastAttempt = jobs.some(({ attempt, maxAttempts }) => attempt > 1 && attempt === maxAttempts);
      assert(jobs.length === 1 || !hasLastAttempt, `A last attempt does not run alone: ${labels}.`);
      const calls = [...process.handlerCalls.values()].filter((other) => other === name).length;
      assert(calls <= (concurrencyByName[name] ?? calls), `${labels} exceeds the concurrency of ${name}.`);
    },
    recover: async () => {
      for (const { worker } of cluster.processes) worker.concurrency = 100;
    },
  };
}
