import { expect, onTestFinished, vi } from 'vitest';
import { VacuumWatch } from '../src/execution/vacuum-watch.js';
import { privateServerTests } from './harness/test-database.js';

privateServerTests({ sweepMs: 100 })(
  'a role without privileges learns which backend holds back vacuum',
  async (harness) => {
    // The watch waits for a minute, so its clock runs faster.
    const { check } = VacuumWatch.prototype;
    const faster = vi.spyOn(VacuumWatch.prototype, 'check').mockImplementation(function (horizon, nowMs) {
      check.call(this, horizon, nowMs * 60);
    });
    onTestFinished(() => faster.mockRestore());
    const { schema } = harness;
    await harness.query(`create role ${schema}; create schema ${schema} authorization ${schema}`);
    const url = new URL(harness.url);
    url.searchParams.set('options', `-c role=${schema}`);
    const store = await harness.open({ connectionString: url.href });
    const { transaction, rollback } = await harness.begin();
    await transaction.run('set transaction isolation level repeatable read', []);
    const [{ pid }] = await transaction.run('select pg_backend_pid() as pid', []);
    const message = () => store.health().failingTasks?.[0].message ?? '';
    const runJobs = async () => {
      await store.enqueue(Array(1000).fill({ queue: 'mail', name: 'send', payload: '{}' }));
      await store.ack(await store.claim({ queues: ['mail'], limit: 1000, leaseMs: 60_000, worker: 'one' }));
    };
    await expect.poll(() => runJobs().then(message), { timeout: 50_000 }).toContain(`backend ${pid} (user `);
    await rollback();
    await expect.poll(message, { timeout: 5000 }).toBe('');
  },
  60_000,
);
