import { expect, it, vi } from 'vitest';
import { fail, stepFixture } from '../../../test/steps/step-fixture.js';
import { deleteStepsOfMissingJobs } from './cleanup-pass.js';

it('ends the children of a deleted job before it deletes its steps, and tries again after a conflict', async () => {
  const f = stepFixture(async (step, { name }) => {
    if (name === 'child') fail();
    await step.spawn('children', [f.queue.draft('child', null)]);
    await step.sleep('wait', '1d');
  });
  const id = await f.start();
  await f.advance(1000);
  await f.worker.close();
  expect(await f.queue.counts()).toMatchObject({ scheduled: 1, dead: 1 });
  await f.queue.remove([id]);
  const commit = f.store.commit.bind(f.store);
  const spy = vi.spyOn(f.store, 'commit').mockImplementation(async (change) => {
    const { namespace, key } = change.writes[0]!;
    if (key === `j/${id}`) {
      spy.mockRestore();
      const { value, dueAtMs } = (await f.store.entries({ namespace, keys: [key] })).entries[0]!;
      await commit({ writes: [{ namespace, key, value, dueAtMs }] });
    }
    return commit(change);
  });
  await deleteStepsOfMissingJobs(f.store);
  expect(vi.isMockFunction(f.store.commit)).toBe(false);
  expect(await f.keys()).toEqual([]);
  expect(await f.queue.counts()).toMatchObject({ dead: 0 });
});
