import assert from 'node:assert/strict';
import type { AckItem, FailItem } from '@holdfast/contract';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import type { Process } from '../process.js';

const INTERRUPTED = 'Interrupted by a deployment.';

/**
 * Replaces processes gracefully. The errors that this causes fail nothing, and `retryOnError: false` retries none. By
 * default, handlers may also stop by returning, which completes nothing.
 */
export function deployments(cluster: Cluster): Feature {
  const { model, processes, scenario } = cluster;
  const { discardAbortedResults = true } = scenario.worker;
  const failures: string[] = [];
  /** By lease token. Remote clients have none. */
  const signals = new Map<string, AbortSignal>();

  async function deploy(process: Process): Promise<void> {
    cluster.log(`${process.name} shuts down and is replaced`);
    process.spawn(() => process.worker.close({ graceMs: 0 }));
    await process.clock.advance(1);
    const isQuiet = discardAbortedResults && cluster.random.chance(0.5);
    for (const end of process.handlers.splice(0)) end(isQuiet ? undefined : new Error(INTERRUPTED));
    await cluster.executeCalls();
    assert(failures.length === 0, `A deployment failed ${failures.join(', ')}.`);
    cluster.startProcess(processes.indexOf(process));
  }

  function checkWhole({ id, token }: AckItem): void {
    const isCutShort = processes.some(({ returnedAfterAbort }) => returnedAfterAbort.has(token));
    assert(!isCutShort, `${model.job(id).label} is completed by a handler that returned after an abort.`);
  }

  return {
    operations: [{ weight: 2, run: deploy }],
    onHandler: (_, { token, signal }) => signals.set(token, signal),
    onWorker(worker) {
      for (const event of ['failed', 'dead', 'stepFailed'] as const) {
        worker.on(event, ({ job, failure }) => {
          // An attempt that had already timed out or lost its lease fails for that reason.
          const { reason = 'shutdown' } = signals.get(job.token)?.reason ?? {};
          if (reason === 'shutdown' && failure.message === INTERRUPTED) failures.push(model.job(job.id).label);
        });
      }
    },
    onCall({ method, args }) {
      if (method === 'ack' && discardAbortedResults) (args[0] as AckItem[]).forEach(checkWhole);
      if (method !== 'fail' || scenario.worker.retryOnError !== false) return;
      for (const { id, token, then } of args[0] as FailItem[])
        assert(!signals.has(token) || then !== 'backoff', `${model.job(id).label} is retried after an error.`);
    },
  };
}
