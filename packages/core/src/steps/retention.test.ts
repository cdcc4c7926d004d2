import { expect, it, vi } from 'vitest';
import { fail, type Script, stepFixture } from '../../test/steps/step-fixture.js';
import { STREAMS_NAMESPACE } from '../streams/storage/stream-records.js';

const PAGE = 'x'.repeat(20_000);
const TWO_PAGES = { bytes: 50_000 };
const retention = { completed: TWO_PAGES, cancelled: TWO_PAGES, dead: TWO_PAGES };

const storing: Readonly<Record<string, Script>> = {
  steps: (step) => step.run('fetch', () => PAGE),
  streams: (_step, _job, { stream }) => stream(PAGE),
};
const endings: Readonly<Record<string, Script>> = {
  completed: () => {},
  dead: fail,
  cancelled: (step) => step.sleep('wait', '1d'),
};

it.each(Object.keys(storing).flatMap((what) => Object.keys(endings).map((state) => [what, state])))(
  'counts the %s of %s jobs toward the byte limit, and frees them with their jobs',
  async (what, state) => {
    const script: Script = async (...args) => {
      await storing[what]!(...args);
      await endings[state]!(...args);
    };
    const f = stepFixture(script, { retention });
    const ids: string[] = [];
    for (let count = 0; count < 4; count++) {
      ids.push(await f.start());
      await f.advance(100);
      await f.queue.cancel(ids.slice(-1));
    }
    expect(await f.store.jobStates(ids)).toEqual(['missing', 'missing', state, state]);
    await f.advance(20_000);
    const { entries } = await f.store.entries({ namespace: STREAMS_NAMESPACE, prefix: '', limit: 100 });
    const keys = [...(await f.keys()), ...entries.map(({ key }) => key)].join();
    expect(ids.map((id) => keys.includes(id))).toEqual([false, false, true, true]);
  },
);

it('counts the steps of a retried job that records no further step', async () => {
  const f = stepFixture((step) => step.run('fetch', () => PAGE).then(fail), {
    retention: { completed: { bytes: 100 } },
  });
  const id = await f.start();
  f.script = (step) => step.run('fetch', fail).then(() => {});
  await f.redrive(id);
  expect(await f.store.jobStates([id])).toEqual(['missing']);
});

it('writes no note for a job without steps, or for a run that adds little to them', async () => {
  const f = stepFixture(() => {});
  const note = vi.spyOn(f.store, 'note');
  await f.start();
  expect(note).not.toHaveBeenCalled();
  f.script = (step) => step.run('fetch', () => PAGE).then(() => step.sleep('wait', 1000));
  const id = await f.start();
  await f.advance(1000);
  expect(await f.store.jobStates([id])).toEqual(['completed']);
  expect(note).toHaveBeenCalledOnce();
});
