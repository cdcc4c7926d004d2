import { LogCorruptError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { retainLast } from '../../../../test/log-store/model/retain-last.js';
import type { LogRecord } from '../../log/log-record.js';
import { STATE } from '../../state/jobs/job-state.js';
import { JobTable } from '../../state/jobs/job-table.js';
import { encodeEnqueue, enqueueBodyBytes } from '../../state/records/enqueue-record.js';
import { encodeMove, type MoveFields, moveBodyBytes } from '../../state/records/move-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { Replay } from './replay.js';

const BACKOFF = { kind: 'fixed' as const, baseMs: 1, maxMs: 1, jitter: 'none' as const };
const JOB = { id: 1, enqueuedAtMs: 5, runAtMs: 5, priority: 0, payloadBytes: 2, expiresAtMs: 0 };
const NO_LEASE = { token: 0, leasedAtMs: 0, leaseMs: 0, worker: '' };
const AS_ENQUEUED: MoveFields = {
  ...{ state: STATE.ready, attempts: 0, runAtMs: 5, rankAtMs: 5, updatedAtMs: 5, priority: 0, endedOrder: 0 },
  ...{ historyCut: false, mayExpire: false, takesKey: false, ...NO_LEASE },
};

function recordOf(kind: number, bodyBytes: number, location: number): LogRecord {
  const buffer = new Uint8Array(bodyBytes);
  const view = new DataView(buffer.buffer);
  return { kind, flags: 0, buffer, view, offset: 0, bodyBytes, location, recordBytes: bodyBytes + 12 };
}

/** Replays a ready job, and prepares a MOVE for it with the given fields. */
function moving(fields: Partial<MoveFields>) {
  const table = new JobTable(retainLast(10));
  const { template } = table.shapes.intern({ queue: 'q', name: 'n', maxAttempts: 5, backoff: BACKOFF });
  const enqueue = recordOf(RECORD.enqueue, enqueueBodyBytes(template, 2), 2 ** 32 + 400);
  encodeEnqueue(enqueue, JOB, template, '{}');
  const replay = new Replay(table);
  replay.record(enqueue);
  const contents = {
    fields: { ...AS_ENQUEUED, ...fields },
    worker: new Uint8Array(0),
    enqueue: enqueue.buffer,
    history: [],
  };
  const move = recordOf(RECORD.move, moveBodyBytes(contents), 2 ** 32 + 900);
  encodeMove(move, contents);
  return () => replay.record(move);
}

it('accepts a MOVE that matches the known job', () => {
  expect(moving({})).not.toThrow();
});

it.each<[string, Partial<MoveFields>]>([
  ['has finished', { state: STATE.completed, token: 2 ** 32 + 1, endedOrder: 7 }],
  ['has more attempts', { attempts: 2 }],
  ['starts at a different time', { runAtMs: 77 }],
  ['waits', { state: STATE.scheduled }],
])('rejects a MOVE claiming that a ready job %s', (_, fields) => {
  expect(moving(fields)).toThrow(LogCorruptError);
});
