/** The compiler checks this file (tsconfig.check.json). The functions that make the calls never run. */
import { expectTypeOf, it } from 'vitest';
import type { Queue } from '../producer/queue.js';
import type { Scheduler } from './scheduler/scheduler.js';

interface Reports {
  sum: null;
  digest: { tenant: string };
}

const cron = '@hourly';

it('types the payload by the job name, which defaults to the key', () => {
  expectTypeOf(async (queue: Queue<Reports>, tenant: string) => {
    await queue.schedule('sum', { cron });
    await queue.schedule('digest', { cron, payload: { tenant } });
    await queue.schedule(`digest-${tenant}`, { cron, name: 'digest', payload: { tenant } });
    await queue.schedule(tenant, { cron, name: 'sum' });
    await queue.schedule('digest', { cron, name: 'sum' });
    // @ts-expect-error the key is not a job name
    await queue.schedule('nightly', { cron });
    // @ts-expect-error the key may not be a job name
    await queue.schedule(tenant, { cron });
    // @ts-expect-error an unknown name
    await queue.schedule('sum', { cron, name: 'smu' });
    // @ts-expect-error a missing payload
    await queue.schedule('digest', { cron });
    // @ts-expect-error the payload of another job
    await queue.schedule('digest', { cron, name: 'sum', payload: { tenant } });
    // @ts-expect-error an option of enqueue
    await queue.schedule('sum', { cron, delayMs: 5 });
    return (await queue.getSchedule('sum'))!.job.payload;
  }).returns.resolves.toEqualTypeOf<{ tenant: string } | null>();
});

it('needs no payload for a job that has none', () => {
  expectTypeOf((queue: Queue<{ sweep: undefined }>) => queue.schedule('sweep', { cron })).toBeFunction();
});

it('accepts any key on a queue that accepts any name', () => {
  expectTypeOf(async (untyped: Queue, anyName: Queue<Record<string, { id: number }>>, key: string) => {
    await untyped.schedule(key, { cron });
    await untyped.schedule('sum', { cron, name: key, payload: 5 });
    await anyName.schedule(key, { cron, payload: { id: 1 } });
    // @ts-expect-error a wrong payload
    await anyName.schedule(key, { cron, payload: { id: '1' } });
  }).toBeFunction();
});

it('types a declaration by its queue', () => {
  expectTypeOf(async (scheduler: Scheduler, queue: Queue<Reports, { sql: string }>, untyped: Queue) => {
    await scheduler.declare(queue, 'sum', { cron });
    await scheduler.declare(queue, 'acme', { cron, name: 'digest', payload: { tenant: 'acme' } });
    await scheduler.declare(untyped, 'any', { cron, payload: 5 });
    // @ts-expect-error a wrong payload
    await scheduler.declare(queue, 'digest', { cron, payload: { tenant: 5 } });
    // @ts-expect-error the key is not a job name
    await scheduler.declare(queue, 'nightly', { cron });
  }).toBeFunction();
});
