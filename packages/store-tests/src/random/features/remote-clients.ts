import assert from 'node:assert/strict';
import type { LeasedJob } from '@holdfast/contract';
import { RemoteWorkers } from '@holdfast/core/internal';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import type { Process } from '../process.js';
import { QUEUES } from '../scenario.js';

const ERROR = { class: 'Returned', message: 'A client returned the job.' };

/** The clients of gateways compete with the workers. They settle jobs late, through another process, or never. */
export function remoteClients({ random, model }: Cluster): Feature {
  const gateways = new WeakMap<Process, RemoteWorkers>();
  const received: LeasedJob[] = [];

  function gatewayOf(process: Process): RemoteWorkers {
    const { store, clock } = process;
    const gateway =
      gateways.get(process) ??
      new RemoteWorkers({
        store,
        clock,
        scheduler: true,
        onError: (error) => assert.match(String(error), / died of Returned/),
      });
    gateways.set(process, gateway);
    return gateway;
  }

  async function receive(gateway: RemoteWorkers): Promise<void> {
    for (const job of await gateway.claim({ queues: QUEUES, limit: 2, leaseMs: 2000, worker: 'client' })) {
      const { label, firstClaimAtMs = 0, expiresAtMs } = model.job(job.id);
      assert(firstClaimAtMs < expiresAtMs, `A client received ${label} although it had expired.`);
      received.push(job);
    }
  }

  async function settle(gateway: RemoteWorkers): Promise<unknown> {
    const job = received.pop();
    if (job === undefined) return;
    // Other features expect results and steps, which the protocols cannot carry.
    const canComplete = job.noticeTag === undefined && !model.job(job.id).usesSteps;
    if (canComplete && random.chance(0.7)) return gateway.ack(job);
    return gateway.fail(job, ERROR, random.pick(['dead' as const, { retryInMs: 0 }]));
  }

  return {
    operations: [receive, settle].map((act) => ({
      weight: 3,
      run: (process) => process.spawn(() => act(gatewayOf(process))),
    })),
  };
}
