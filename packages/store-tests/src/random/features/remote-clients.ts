import assert from 'node:assert/strict';
import { type Receipt, RemoteWorkers } from '@holdfast/core/internal';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe, type ModelJob } from '../model.js';
import type { Process } from '../process.js';
import { QUEUES } from '../scenario.js';
import type { Call } from '../store-calls.js';

const ERROR = { class: 'Returned', message: 'A client returned the job.', origin: 'client' } as const;
const CLAIM = { queues: QUEUES, limit: 2, leaseMs: 2000, worker: 'sqs@client' };

/** The clients of gateways compete with the workers. They settle jobs late, through another process, or never. */
export function remoteClients(cluster: Cluster): Feature {
  const { random, model, clock } = cluster;
  const received: Receipt[] = [];
  /** When each job was last retried, replaced or claimed by a worker. */
  const takenAtMs = new Map<ModelJob, number>();
  const storedIds = new Set<string>();
  const isWithClients = (job: ModelJob, { atMs }: Receipt) => (takenAtMs.get(job) ?? 0) < atMs;

  async function receive(gateway: RemoteWorkers): Promise<Receipt[]> {
    const maxReceiveCount = random.pick([1, 2, 1000]);
    return (await gateway.claim(CLAIM, maxReceiveCount)).map(({ id, token, attempt }) => {
      const { label, firstClaimAtMs = 0, expiresAtMs } = model.job(id);
      assert(firstClaimAtMs < expiresAtMs, `A client received ${label} although it had expired.`);
      assert(attempt <= maxReceiveCount, `A client received ${label} more than ${maxReceiveCount} times.`);
      return { id, token, attempt, atMs: clock.now() };
    });
  }

  async function settle(gateway: RemoteWorkers): Promise<unknown> {
    const receipt = received.pop();
    if (receipt === undefined) return;
    if (canComplete(model.job(receipt.id)) && random.chance(0.7)) return gateway.ack(receipt);
    return gateway.fail(receipt, ERROR, random.pick(['dead' as const, { retryInMs: 0 }]));
  }

  /** A client loses its lease, others may receive the job, and then the first client reports its success. */
  async function finishLate(gateway: RemoteWorkers): Promise<void> {
    const [receipt, ...others] = await receive(gateway);
    received.push(...others);
    if (receipt === undefined) return;
    const job = model.job(receipt.id);
    await gateway.expectLateAck(receipt);
    await gateway.fail(receipt, ERROR, { retryInMs: 0 });
    received.push(...(await receive(gateway)));
    await gateway.ackReceipt(receipt, () => canComplete(job));
    const hasEnded = job.status === 'completed' || job.status === 'cancelled' || job.deletedBy !== undefined;
    assert(
      hasEnded || !canComplete(job) || !isWithClients(job, receipt),
      `A late delete did not end ${describe(job)}.`,
    );
  }

  const hold = async (gateway: RemoteWorkers) => received.push(...(await receive(gateway)));

  return {
    operations: [hold, settle, finishLate].map((act) => ({
      weight: 3,
      run: (process) => process.spawn(() => act(gatewayOf(process))),
    })),
    onStored(job) {
      // A job is stored again when it is replaced, also by a correction at the end of its lease.
      if (storedIds.has(job.id)) takenAtMs.set(job, clock.now());
      storedIds.add(job.id);
    },
    onCall(call) {
      for (const { id } of takenJobs(call)) takenAtMs.set(model.job(id), clock.now());
    },
  };
}

function takenJobs({ method, args, result }: Call): readonly { id: string }[] {
  if (method === 'claim' && args[0].worker !== CLAIM.worker) return result;
  return method === 'redrive' && 'ids' in args[0] ? args[0].ids.map((id) => ({ id })) : [];
}

/** Other features expect results and steps, which the protocols cannot carry. */
function canComplete({ stored, usesSteps }: ModelJob): boolean {
  return stored.noticeTag === undefined && !usesSteps;
}

const gateways = new WeakMap<Process, RemoteWorkers>();

function gatewayOf(process: Process): RemoteWorkers {
  const { store, clock } = process;
  const onError = (error: unknown) =>
    assert.match(
      String(error),
      / died of (Returned|MaxReceiveCountExceeded|.* \((retryForMs|expiresInMs|overlap)\)\.$)/,
    );
  const gateway = gateways.get(process) ?? new RemoteWorkers({ store, clock, scheduler: true, onError });
  gateways.set(process, gateway);
  return gateway;
}
