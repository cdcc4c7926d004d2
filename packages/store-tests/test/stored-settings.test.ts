import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { logStore } from '@holdfast/nestjs';
import { expect, it, onTestFinished } from 'vitest';
import { exerciseStoredSettings } from '../src/suites/stored-settings.js';

function newLog() {
  const directory = mkdtempSync(join(tmpdir(), 'holdfast-settings-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return { directory, shared: true, diskReserveBytes: 0, segmentBytes: 64 * 1024 };
}

exerciseStoredSettings((name, run) =>
  it(name, { timeout: 60_000 }, () => {
    const log = newLog();
    return run((options) => logStore({ ...log, ...options }));
  }),
);

it('a takeover after compaction applies the saved retention, not the older one of the new owner', {
  timeout: 60_000,
}, async () => {
  const log = newLog();
  const owner = await openLogStore(log);
  const older = await openLogStore({ ...log, retention: { cancelled: { count: 1 }, requestIds: { count: 1 } } });
  onTestFinished(() => older.close());
  await (await openLogStore({ ...log, retention: { cancelled: { count: 3 } } })).close();
  const enqueue = (store, index) =>
    store.enqueue([{ queue: 'q', name: 'x', payload: 'x'.repeat(20_000) }], { requestId: `request-${index}` });
  const [first] = await enqueue(owner, 0);
  const oldestSegment = async () => (await owner.storage()).segments[0].firstSeq;
  const before = await oldestSegment();
  for (let index = 1; index < 5 || (await oldestSegment()) === before; index++) {
    await enqueue(owner, index);
    await owner.cancel({ all: { state: 'ready' } }, { actor: 'test' });
  }
  await owner.close();
  expect((await older.queues())[0].counts.cancelled).toBe(3);
  expect(await enqueue(older, 0)).toMatchObject([{ id: first.id }]);
});
