import { join } from 'node:path';
import { openLogStore, Queue } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { AdminClient } from '../demo/admin-client.js';
import { DemoProcess } from '../demo/demo-process.js';
import { postControl } from '../demo/shop-client.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';

const ORDER = { orderId: '00000000', items: [] };
const PROCESSES = process.env.HOLDFAST_TEST_FULL === '1' ? ['1', '2'] : ['1'];

it.each(PROCESSES)('the demo prints a bug but no staged failure, with DEMO_PROCESSES=%s', async (DEMO_PROCESSES) => {
  const directory = await temporaryDirectory();
  onTestFinished(directory.remove);
  const demo = new DemoProcess({ dataDirectory: directory.path, env: { DEMO_PROCESSES, NO_COLOR: '1' } });
  onTestFinished(async () => void (await demo.kill()));
  const url = await demo.url();
  const admin = new AdminClient(url);
  // Jobs from another process can have a single attempt, so they are dead without a backoff.
  const store = await openLogStore({ directory: join(directory.path, 'queue'), shared: true });
  onTestFinished(() => store.close());
  const runUntilDead = async (queue: string, name: string, payload: unknown) => {
    const { id } = await new Queue(queue, { store }).enqueue(name, payload, { maxAttempts: 1 });
    await expect.poll(async () => (await admin.job(id)).job.state).toBe('dead');
    return (await admin.job(id)).job.lastError?.message;
  };

  const body = JSON.stringify({ printerOfflineMs: 3_600_000 });
  await fetch(`${url}/shipments`, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
  expect(await runUntilDead('catalog', 'import-row', { sku: 'rope', priceCents: 0 })).toBe('rope has no price.');
  for (const [response, message] of Object.entries({ gone: '410', error: '500', hang: 'No response' })) {
    await postControl(url, '/receiver/break', { response });
    expect(await runUntilDead('webhooks', 'order-placed', ORDER)).toContain(message);
  }
  // The label, and the two jobs that depend on it.
  await expect.poll(async () => (await admin.deadJobs('shipping')).rows).toHaveLength(3);
  await runUntilDead('webhooks', 'order-placed', { ...ORDER, items: null });
  await demo.stop();

  const [, afterInstructions = ''] = demo.output.split('Press Ctrl-C to shut down gracefully.');
  expect(
    afterInstructions
      .trim()
      .replace(/(\n +at .+)+/, '\n(frames)')
      .split('\n'),
  ).toEqual([
    expect.stringMatching(/ERROR \[Holdfast webhooks\] .+ is dead, because .+: TypeError: /),
    expect.stringMatching(/^TypeError: /),
    '(frames)',
  ]);
});
