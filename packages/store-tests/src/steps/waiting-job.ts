import type { JobStore } from '@holdfast/contract';
import { type Job, Queue, type StepContext, startWorker } from '@holdfast/core';
import { expect, vi } from 'vitest';

const QUEUE = 'orders';
const WAIT = { messages: ['yes'], timeoutMs: 3_600_000 };
const WITHIN = { timeout: 20_000, interval: 10 };
/** Only an exact copy of this payload keeps the job's identity. */
const PAYLOAD = { z: 'é\u{1F4E6}', a: 1 };

/**
 * Starts a job that records a large step, has unread messages, and waits first for a message and then for a child.
 * @returns functions that end these waits, in whichever store holds the job by then
 */
export async function startWaitingJob(first: JobStore) {
  const charge = vi.fn(() => 'x'.repeat(5000));
  const handler = async ({ name }: Job, { step }: StepContext) =>
    name === 'pack' || [
      (await step.run('charge', charge)).length,
      (await step.receive('review', { ...WAIT, key: 'late' }))?.payload,
      await step.spawn('pack', [{ queue: 'parcels', name: 'pack', payload: null }]),
      (await step.receive('by key', { ...WAIT, key: 'early' }))?.payload,
      (await step.receive('by id', WAIT))?.payload,
    ];
  const queueOf = (store: JobStore) => new Queue(QUEUE, { store });
  const { id } = await queueOf(first).enqueue('order', PAYLOAD, { maxAttempts: 1, dedupe: { key: 'k' } });
  const workUntil = async (store: JobStore, queue: string[], steps: number, expected: object) => {
    const worker = startWorker({ store, queue, handler });
    const check = async () => {
      expect(await queueOf(store).steps(id)).toHaveLength(steps);
      expect(await queueOf(store).job(id)).toMatchObject(expected);
    };
    await vi.waitFor(check, WITHIN).finally(() => worker.close());
  };
  await queueOf(first).send({ key: 'early' }, 'yes', 'by key');
  await queueOf(first).send(id, 'yes', 'by id', { requestId: 'once' });
  await workUntil(first, [QUEUE], 2, { state: 'scheduled' });
  return {
    async approve(store: JobStore): Promise<void> {
      await queueOf(store).send({ key: 'late' }, 'yes', 'approved');
      await workUntil(store, [QUEUE], 3, { state: 'scheduled' });
    },
    async finish(store: JobStore): Promise<void> {
      expect(await queueOf(store).send(id, 'yes', 'again', { requestId: 'once' })).toBe('duplicate');
      const result = [5000, 'approved', [{ result: true }], 'by key', 'by id'];
      await workUntil(store, [QUEUE, 'parcels'], 5, { result });
      expect(charge).toHaveBeenCalledOnce();
    },
  };
}
