import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { scratchDirectory } from '../../../../test/log-store/thread/scratch-directory.js';
import { snapshotLog } from '../snapshot.js';
import { LogDirectory } from './log-directory.js';

const OPTIONS = { progress: { report() {} }, now: Date.now };

/** A fresh snapshot. It has never been opened, so it has no lock file. */
async function neverOpened(): Promise<string> {
  const [live, copy] = [join(scratchDirectory(), 'live'), join(scratchDirectory(), 'copy')];
  const store = await openLogStore({ directory: live });
  await store.enqueue([{ queue: 'q', name: 'n', payload: '' }]);
  await store.close();
  snapshotLog({ ...OPTIONS, directory: live, target: copy });
  return copy;
}

it('detects that a log without a lock file was opened during the read', async () => {
  const directory = await neverOpened();
  await new LogDirectory({ ...OPTIONS, directory }).readWhole(async (contents) => {
    await contents.requireUnchanged();
    const store = await openLogStore({ directory });
    await expect(contents.requireUnchanged()).rejects.toMatchObject({ code: 'MOVE_REFUSED' });
    await store.close();
    await expect(contents.requireUnchanged()).rejects.toMatchObject({ code: 'MOVE_REFUSED' });
  });
});

it('locks a log that has a lock file during the read', async () => {
  const directory = await neverOpened();
  await (await openLogStore({ directory })).close();
  await new LogDirectory({ ...OPTIONS, directory }).readWhole(async (contents) => {
    await expect(openLogStore({ directory })).rejects.toMatchObject({ code: 'STORE_LOCKED' });
    await contents.requireUnchanged();
  });
});
