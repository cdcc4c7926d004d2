import type { JobStore } from '@holdfast/contract';
import { connectToLogStore, openLogStore, Queue } from '@holdfast/core';
import { openLogView } from '@holdfast/core/internal/log-tools';
import { expect, it, onTestFinished } from 'vitest';
import { followApplication } from '../../src/dashboard/following-store.js';
import { holdfast, scratchDirectory, until } from '../harness/cli.js';
import { ServedDashboard } from './served-dashboard.js';

it('handles no ticks', async () => {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  const { nextAtMs } = await new Queue('fast', { store }).schedule('tick', { everyMs: 1000 });
  await store.close();
  await until(() => Date.now() > nextAtMs!);

  const served = await ServedDashboard.start(directory);
  await served.enter();
  expect((await served.post('queues/pause', { queue: 'fast' })).status).toBe(200);
  expect(await served.stop()).toBe(0);
  const { out } = await holdfast(['show-schedule', directory, 'fast', 'tick', '--json']);
  expect(JSON.parse(out)).toMatchObject({ nextAtMs, outcomes: [] });
});

it('reads, writes and watches entries after it has switched to the application', async () => {
  const directory = scratchDirectory();
  await (await openLogStore({ directory })).close();
  let isConnected = false;
  const following = followApplication({
    initial: { view: await openLogView({ directory, because: 'It is a test.' }) },
    connect: () => connectToLogStore({ directory }),
    openView: () => openLogView({ directory, because: 'It is a test.' }),
    isShared: () => true,
    onConnected: () => {
      isConnected = true;
    },
    onError: () => {},
  }) as JobStore;
  let calls = 0;
  following.onEntriesChanged('app', () => calls++);
  const application = await openLogStore({ directory, shared: true });
  onTestFinished(() => following.close().then(() => application.close()));
  await until(() => isConnected);

  const job = { queue: 'mail', name: 'send', payload: '1' };
  await following.commit({ writes: [{ namespace: 'other', key: 'k', value: 'v', jobs: [job] }] });
  const { entries } = await following.entries({ namespace: 'other', keys: ['k'] });
  expect(await following.jobStates(entries[0]!.jobIds)).toEqual(['ready']);
  const before = calls;
  await application.commit({ writes: [{ namespace: 'app', key: 'k', value: 'v' }] });
  await until(() => calls > before);
});
