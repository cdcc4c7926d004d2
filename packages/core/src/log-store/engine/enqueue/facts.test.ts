import { BUILT_IN_LEVELS } from '@holdfast/contract/internal';
import { expect, it, vi } from 'vitest';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { LEVELS, META } from '../../../../test/log-store/model/fact-harness.js';
import { retireSegments } from '../../../../test/log-store/model/segments.js';
import { JobTable } from '../../state/jobs/job-table.js';

const HEADERS = { tenant: 'a', 'holdfast-options': 'expiresInMs=9', 'holdfast-schedule': '7 nightly' };
const EARLIER = { shape: { ...SHAPE, levels: 0 }, extras: { headers: HEADERS } };

it('replays jobs with levels and meta in batches', () => {
  const harness = new EngineHarness();
  const shapes = [BUILT_IN_LEVELS, LEVELS, 0, 255].map((levels) => ({ ...SHAPE, levels }));
  const jobs = Array.from({ length: 400 }, (_, index) => ({
    shape: shapes[(index >> 3) % 4]!,
    payload: index % 3 === 0 ? Uint8Array.of(1) : '{}',
    extras: index < 200 ? undefined : { meta: META },
  }));
  harness.enqueue(...jobs);
  const single = vi.spyOn(JobTable.prototype, 'enqueue');
  try {
    harness.reopen();
    // Only the first job of each shape.
    expect(single).toHaveBeenCalledTimes(shapes.length);
  } finally {
    single.mockRestore();
  }
  const claimed = harness.claim({ limit: jobs.length });
  expect(claimed.map(({ shape, payload, extras }) => ({ shape, payload, extras }))).toEqual(jobs);
});

it('reads the headers of an earlier job as its meta, also in a search and for a clone', () => {
  const harness = new EngineHarness({ segmentBytes: 50_000 });
  const [id] = harness.enqueue(EARLIER, { ...EARLIER, shape: SHAPE });
  harness.reopen();
  harness.act({ kind: 'transfer', queue: 'files' }, harness.ids(id!));
  retireSegments(harness);
  const clone = harness.clone(id!)!;
  const schedule = { key: 'nightly', tickAtMs: 7 };
  const facts = [id!, clone, id! + 1].map((one) => {
    const { levels, headers, meta } = harness.job(one)!;
    return { levels, headers, meta };
  });
  expect(facts).toEqual([
    { levels: 0, headers: { tenant: 'a' }, meta: { expiresInMs: 9, schedule } },
    { levels: 0, headers: { tenant: 'a' }, meta: { schedule } },
    { headers: { tenant: 'a' } },
  ]);
  const { rows } = harness.engine.browse({ schedule: 'nightly' }, { limit: 10 });
  expect(rows.map((row) => row.id)).toEqual([harness.text(clone), harness.text(id!)]);
});

it('rejects jobs whose metas together exceed a frame, and goes on', () => {
  const harness = new EngineHarness();
  const job = { extras: { meta: { sqsTypes: 'x'.repeat(8000) } } };
  expect(() => harness.enqueue(...Array.from({ length: 9000 }, () => job))).toThrow('total size in bytes of the jobs');
  expect(harness.enqueue(job)).toEqual([1]);
});
