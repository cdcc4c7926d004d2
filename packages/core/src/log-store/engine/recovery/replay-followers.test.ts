import { DEFAULT_RETENTION } from '@holdfast/contract/internal';
import { expect, it } from 'vitest';
import { SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { STATE } from '../../state/jobs/job-state.js';
import { JobTable } from '../../state/jobs/job-table.js';
import { emptyEnqueueFields } from '../../state/records/enqueue-record.js';
import type { MoveFields } from '../../state/records/move-record.js';
import { finishReplay } from './finish-replay.js';
import { Replay } from './replay.js';

const NOW_MS = 1000;
const KEYED = { ...emptyEnqueueFields(), enqueuedAtMs: NOW_MS, runAtMs: NOW_MS, dedupe: { key: 'k', forMs: 0 } };
const RETRYING: MoveFields = {
  ...{ state: STATE.scheduled, attempts: 1, runAtMs: 2 * NOW_MS, rankAtMs: NOW_MS, updatedAtMs: NOW_MS, priority: 0 },
  ...{ token: 0, leasedAtMs: 0, leaseMs: 0, worker: '', endedOrder: 0 },
  ...{ historyCut: false, mayExpire: false, takesKey: true, suspended: false, isDebouncing: false },
};

/** Applies the records of job 2 and its follower, job 3, as a replay does. Job 2 is then cancelled. */
function replayed(): { table: JobTable; follower: number } {
  const table = new JobTable(DEFAULT_RETENTION);
  new Replay(table);
  const shape = table.shapes.intern(SHAPE);
  const holder = table.enqueue({ ...KEYED, id: 2 }, shape, 100, 60);
  const follower = table.enqueue({ ...KEYED, id: 3, suspended: true }, shape, 200, 60);
  for (const slot of [holder, follower]) table.publish(slot);
  table.cancel(holder, NOW_MS, 300);
  return { table, follower };
}

it('resumes a follower after the last record', () => {
  const { table, follower } = replayed();
  finishReplay(table, 4, NOW_MS);
  expect(table.columns.state[follower]).toBe(STATE.ready);
});

it('keeps a follower suspended for an earlier holder that compaction moved behind it', () => {
  const { table, follower } = replayed();
  table.recreate({ ...KEYED, id: 1 }, table.shapes.intern(SHAPE), RETRYING, 400, 60);
  finishReplay(table, 4, NOW_MS);
  expect(table.debounces.followedJob(follower)).toBe(table.ids.find(1));
});
