import { readdirSync, readFileSync } from 'node:fs';
import type { LogStore } from '@holdfast/core';
import { expect, it } from 'vitest';
import { scratchDirectory } from '../thread/scratch-directory.js';
import { BY, countsOf, JOB, join, Member } from './members.js';

const JOBS = 5000;

/** Returns once the compaction is under way. */
async function startCompaction(store: LogStore) {
  const [removed] = await store.enqueue([{ ...JOB, payload: 'secret' }]);
  await store.enqueue(Array.from({ length: JOBS }, () => ({ ...JOB, payload: 'x'.repeat(2000) })));
  await store.remove({ ids: [removed!.id] }, BY);
  const outcome = store.compact().catch((error: unknown) => error);
  await expect.poll(async () => (await store.storage()).compaction?.movedJobs, { interval: 1 }).toBeGreaterThan(0);
  return { outcome };
}

it.each([
  ['is killed', (owner: Member) => owner.kill()],
  ['closes its store', (owner: Member) => owner.store.close()],
])('continues a compaction when the owner %s', async (_how, endOwner) => {
  const directory = scratchDirectory();
  const owner = await Member.start(directory);
  const store = await join(directory);
  const { outcome } = await startCompaction(store);
  await endOwner(owner);
  expect(await outcome).toHaveProperty('skippedFiles');
  const segments = readdirSync(directory).filter((name) => name.includes('.segment'));
  expect(segments.filter((name) => readFileSync(`${directory}/${name}`).includes('secret'))).toEqual([]);
  expect(await countsOf(store)).toMatchObject({ ready: JOBS });
});

it.each(['owner', 'connected process'])('rejects the compaction of a closing %s', async (role) => {
  const directory = scratchDirectory();
  const stores = [await join(directory), await join(directory)];
  const store = stores[role === 'owner' ? 0 : 1]!;
  const { outcome } = await startCompaction(store);
  await store.close();
  expect(await outcome).toMatchObject({ code: 'STORE_CLOSED' });
});
