import { describe, expect, it } from 'vitest';
import type { Invariant } from './check-report.js';
import { HistoryBuilder } from './history-builder.js';

const A = 's-a';
const B = 's-b';
const T1 = '000001.00000001';
const T2 = '000001.00000002';
const NEXT = '000002.00000001';
const completed = { id: A, state: 'completed', attempts: 1 };
const ready = { id: A, state: 'ready', payload: { key: A, hash: `hash of ${A}` } };

/** Returns the distinct invariants that a history violates. */
function found(newHistory: HistoryBuilder): Invariant[] {
  return [...new Set(newHistory.check({ rollbackWindowMs: 50 }).violations.map(({ invariant }) => invariant))];
}

const newHistory = () => new HistoryBuilder().open();
const delivered = () => newHistory().enqueue(A).claim({ id: A, token: T1 });
const acked = () => delivered().settle('ack', A, T1);

describe('a valid history', () => {
  it('is summarized in the report', () => {
    const report = acked()
      .enqueue(B)
      .end()
      .open([completed, { ...ready, id: B, payload: { key: B, hash: `hash of ${B}` } }])
      .claim({ id: B, token: NEXT })
      .settle('ack', B, NEXT)
      .close()
      .check();
    expect(report.violations).toMatchObject([
      { invariant: 'liveness', problem: expect.stringContaining('ready in the end') },
    ]);
    expect(report).toMatchObject({ enqueued: 2, deliveries: 2, acked: 2, opens: 2, uncleanOpens: 1 });
  });

  it('may end during any call, whose outcome the next open reveals', () => {
    const enqueues = newHistory();
    enqueues.callEnqueue(A, B);
    expect(found(enqueues.end().open([]).close())).toEqual([]);
    const acks = delivered();
    acks.callSettle('ack', A, T1);
    expect(found(acks.end().open([completed]).close())).toEqual([]);
    const claims = newHistory().enqueue(A);
    claims.callClaim();
    const counted = { ...ready, state: 'scheduled', attempts: 1 };
    expect(
      found(
        claims
          .end()
          .open([counted])
          .claim({ id: A, token: NEXT, attempt: 2 })
          .settle('ack', A, NEXT)
          .end()
          .open([{ ...completed, attempts: 2 }]),
      ),
    ).toEqual([]);
  });

  it('may drop a completed job permanently', () => {
    expect(found(acked().end().open([]))).toEqual([]);
    expect(found(acked().end().open([]).claim({ id: A, token: NEXT, attempt: 2 }))).toEqual(['ack is final']);
  });

  it('may redeliver a job after an expiry, failure, release, redrive or restart', () => {
    const expired = delivered().pass(1000).claim({ id: A, token: T2, attempt: 2 });
    const failed = delivered().settle('fail', A, T1).claim({ id: A, token: T2, attempt: 2 });
    const released = delivered().settle('release', A, T1).claim({ id: A, token: T2, attempt: 1 });
    const redriven = delivered()
      .settle('fail', A, T1, 'ok', { dead: true })
      .act('redrive', A)
      .claim({ id: A, token: T2, attempt: 1 });
    const restarted = delivered()
      .end()
      .open([{ ...ready, attempts: 1 }])
      .claim({ id: A, token: NEXT, attempt: 2 });
    for (const [cause, reported] of Object.entries({
      leaseExpired: expired,
      failed,
      released,
      redriven,
      restart: restarted,
    })) {
      const report = reported.check();
      expect(report.violations.filter(({ invariant }) => invariant !== 'liveness')).toEqual([]);
      expect([cause, report.redeliveries]).toMatchObject([cause, { [cause]: 1 }]);
    }
  });

  it('may drop a removed job or cancel a job, whether or not the action was confirmed', () => {
    const removed = newHistory().enqueue(A);
    removed.callAction('remove', A);
    expect(found(removed.end().open([]).end().open([]))).toEqual([]);
    const cancelled = delivered().act('cancel', A).settle('ack', A, T1, 'stale');
    expect(found(cancelled.end('power').open([{ ...ready, state: 'cancelled', attempts: 1 }]))).toEqual([]);
    expect(found(newHistory().enqueue(A).act('remove', A).end('power').open([]))).toEqual([]);
  });

  it('may roll back an unconfirmed redrive along with its consequences', () => {
    const T3 = '000001.00000003';
    const dead = () =>
      delivered()
        .settle('fail', A, T1)
        .claim({ id: A, token: T2, attempt: 2 })
        .settle('fail', A, T2, 'ok', { dead: true });
    const shown = { ...ready, state: 'dead', attempts: 2, outcomes: ['failed', 'failed'] };
    const unconfirmed = dead();
    unconfirmed.callAction('redrive', A);
    expect(found(unconfirmed.claim({ id: A, token: T3 }).end('power').open([shown]))).toEqual([]);
    const returned = dead().act('redrive', A).claim({ id: A, token: T3 });
    expect(found(returned.end('power').open([shown]))).toEqual(['attempts']);
  });

  it('may lose the most recent acks in a power failure, and reports their age', () => {
    const report = acked()
      .end('power')
      .open([{ ...ready, attempts: 1 }])
      .check({ rollbackWindowMs: 50 });
    expect(report).toMatchObject({ acksRolledBack: 1, oldestRolledBackMs: 10 });
    expect(
      found(
        acked()
          .pass(100)
          .end('power')
          .open([{ ...ready, attempts: 1 }]),
      ),
    ).toContain('ack is final');
  });
});

describe('an invalid history', () => {
  const bad: Record<string, readonly [Invariant, () => HistoryBuilder]> = {
    'a confirmed job is missing after a kill': ['no loss', () => newHistory().enqueue(A).end().open([])],
    'a confirmed job is missing after a power failure': [
      'no loss',
      () => newHistory().enqueue(A).end('power').open([]),
    ],
    'the store ID changes': ['no loss', () => newHistory().end().open([], 2, 'other')],
    'a job was never enqueued': ['no phantom', () => newHistory().claim({ id: A, token: T1 })],
    'a job has the wrong payload': [
      'no phantom',
      () => newHistory().enqueue(A).claim({ id: A, token: T1, hash: 'other' }),
    ],
    'a job is in the wrong queue': [
      'no phantom',
      () =>
        newHistory()
          .enqueue(A)
          .end()
          .open([{ ...ready, queue: 'other' }]),
    ],
    'a delivered job was not durable': [
      'durable before visible',
      () => {
        const s = newHistory();
        s.callEnqueue(A);
        return s.claim({ id: A, token: T1 }).end('power').open([]);
      },
    ],
    'an acked job is delivered again': [
      'ack is final',
      () => acked().pass(2000).claim({ id: A, token: T2, attempt: 2 }),
    ],
    'an acked job is back after a kill': [
      'ack is final',
      () =>
        acked()
          .end()
          .open([{ ...ready, attempts: 1 }]),
    ],
    'an ack is rolled back although a later enqueue survived': [
      'ack is final',
      () =>
        acked()
          .enqueue(B)
          .end('power')
          .open([
            { ...ready, attempts: 1 },
            { ...ready, id: B, payload: { key: B, hash: `hash of ${B}` } },
          ]),
    ],
    'a job is completed without an ack': ['ack is final', () => delivered().end().open([completed])],
    'two live leases': ['fencing', () => delivered().claim({ id: A, token: T2, attempt: 2 })],
    'a job with an extended lease is redelivered': [
      'fencing',
      () =>
        delivered()
          .pass(900)
          .settle('extend', A, T1, 'ok', { leaseMs: 1000 })
          .pass(500)
          .claim({ id: A, token: T2, attempt: 2 }),
    ],
    'a token of an older lease acks': [
      'fencing',
      () => delivered().pass(1000).claim({ id: A, token: T2, attempt: 2 }).settle('ack', A, T1),
    ],
    'a token of an older process acks': [
      'fencing',
      () =>
        delivered()
          .end()
          .open([{ ...ready, attempts: 1 }])
          .settle('ack', A, T1),
    ],
    'a lease outlives its process': [
      'fencing',
      () =>
        delivered()
          .end()
          .open([{ ...ready, state: 'leased', attempts: 1 }]),
    ],
    'a token is issued twice': [
      'token order',
      () => newHistory().enqueue(A, B).claim({ id: A, token: T1 }).claim({ id: B, token: T1 }),
    ],
    'tokens restart after a kill': [
      'token order',
      () =>
        acked()
          .enqueue(B)
          .end()
          .open([completed, { ...ready, id: B, payload: { key: B, hash: `hash of ${B}` } }])
          .claim({ id: B, token: T1 }),
    ],
    'an ID is issued twice': [
      'ids',
      () => {
        const s = newHistory().enqueue(A);
        return s.enqueued(s.callEnqueue('other'), A);
      },
    ],
    'IDs restart after a kill': [
      'ids',
      () => {
        const s = newHistory()
          .enqueue(B)
          .end()
          .open([{ ...ready, id: B, payload: { key: B, hash: `hash of ${B}` } }]);
        return s.enqueued(s.callEnqueue(A), A);
      },
    ],
    'an epoch is reused': ['ids', () => newHistory().end().open([], 1)],
    'an attempt is not counted': [
      'attempts',
      () => delivered().settle('fail', A, T1).claim({ id: A, token: T2, attempt: 1 }),
    ],
    'an attempt number is skipped': [
      'attempts',
      () => delivered().settle('fail', A, T1).claim({ id: A, token: T2, attempt: 3 }),
    ],
    'a kill loses an attempt': ['attempts', () => delivered().end().open([ready])],
    'more attempts than allowed': [
      'attempts',
      () => {
        const s = newHistory();
        return s
          .enqueued(s.callEnqueueWith({ maxAttempts: 1 }, A), A)
          .claim({ id: A, token: T1, maxAttempts: 1 })
          .pass(2000)
          .claim({ id: A, token: T2, attempt: 2, maxAttempts: 1 });
      },
    ],
    'a job is dead before its last attempt': [
      'dead only at max',
      () =>
        delivered()
          .end()
          .open([{ ...ready, state: 'dead', attempts: 1 }]),
    ],
    'a dead job is delivered': [
      'dead only at max',
      () => delivered().settle('fail', A, T1, 'ok', { dead: true }).claim({ id: A, token: T2, attempt: 2 }),
    ],
    'a dead job is alive after a kill': [
      'dead only at max',
      () =>
        delivered()
          .settle('fail', A, T1, 'ok', { dead: true })
          .end()
          .open([{ ...ready, attempts: 1 }]),
    ],
    'a history with fewer attempts than counted': [
      'attempts',
      () =>
        delivered()
          .settle('fail', A, T1, 'ok', { dead: true })
          .end()
          .open([{ ...ready, state: 'dead', attempts: 1, outcomes: ['running'] }]),
    ],
    'a job is redelivered without a reason': [
      'fencing',
      () =>
        delivered().settle('extend', A, T1, 'ok', { leaseMs: 5000 }).pass(3000).claim({ id: A, token: T2, attempt: 2 }),
    ],
    'an unconfirmed job is stored twice': [
      'ids',
      () => {
        const s = newHistory();
        s.callEnqueue(A);
        return s.end().open([ready, { ...ready, id: B }]);
      },
    ],
    'the counts do not match the jobs': [
      'conservation',
      () => newHistory().enqueue(A).end().open([ready]).counting({ ready: 2 }),
    ],
    'a job is shown twice': ['conservation', () => newHistory().enqueue(A).end().open([ready, ready])],
    'a job starts before its time': [
      'delay',
      () => {
        const s = newHistory();
        return s.enqueued(s.callEnqueueWith({ delayMs: 500 }, A), A).claim({ id: A, token: T1 });
      },
    ],
    'a lease is rejected before it expires': ['lease time', () => delivered().settle('ack', A, T1, 'stale')],
    'only half of a commit is stored': [
      'atomic commits',
      () => {
        const s = newHistory();
        s.callEnqueue(A, B);
        return s.end().open([ready]);
      },
    ],
    'a log that was closed is not clean': ['atomic commits', () => newHistory().close().open([])],
    'a rejected job exists': [
      'accurate errors',
      () => {
        const s = newHistory();
        return s.failed(s.callEnqueue(A), 'rejected').end().open([ready]);
      },
    ],
    'an absent job appears later': [
      'accurate errors',
      () => {
        const s = newHistory();
        s.callEnqueue(A);
        return s.end().open([]).end().open([ready]);
      },
    ],
    'a cancelled job is delivered': [
      'actions persist',
      () => newHistory().enqueue(A).act('cancel', A).claim({ id: A, token: T1 }),
    ],
    'a cancelled job is back after a kill': [
      'actions persist',
      () => newHistory().enqueue(A).act('cancel', A).end().open([ready]),
    ],
    'a cancelled job is back after a power failure': [
      'actions persist',
      () => newHistory().enqueue(A).act('cancel', A).end('power').open([ready]),
    ],
    'a removed job is back after a kill': [
      'actions persist',
      () => newHistory().enqueue(A).act('remove', A).end().open([ready]),
    ],
    'a job is cancelled without a request': [
      'actions persist',
      () =>
        newHistory()
          .enqueue(A)
          .end()
          .open([{ ...ready, state: 'cancelled' }]),
    ],
    'a job is acked after it was cancelled': [
      'actions persist',
      () => delivered().act('cancel', A).settle('ack', A, T1),
    ],
    'an enqueue returns too few IDs': [
      'accurate errors',
      () => {
        const s = newHistory();
        return s.enqueued(s.callEnqueue(A, B), A);
      },
    ],
    'a call succeeds after the disk failed': [
      'poison',
      () => {
        const s = newHistory();
        const call = s.callEnqueue(A);
        return s.health('failed').enqueued(call, A);
      },
    ],
    'a call never completes': [
      'liveness',
      () => {
        const s = newHistory();
        s.callEnqueue(A);
        return s.close();
      },
    ],
    'a kill loses a confirmed runMeta': [
      'facts persist',
      () =>
        delivered()
          .settle('note', A, T1)
          .end()
          .open([{ ...ready, attempts: 1 }]),
    ],
    'a redrive keeps the runMeta': [
      'facts persist',
      () =>
        delivered()
          .settle('note', A, T1)
          .settle('fail', A, T1, 'ok', { dead: true })
          .act('redrive', A)
          .claim({ id: A, token: T2, notedBy: T1 }),
    ],
    'an error loses its details': [
      'facts persist',
      () =>
        delivered()
          .end()
          .open([{ ...ready, attempts: 1, lastError: { class: 'ProcessEnded' } }]),
    ],
    'a job never finishes': ['liveness', () => newHistory().enqueue(A).end().open([ready])],
    'a job starts long after its time': [
      'liveness',
      () => {
        const s = newHistory();
        return s
          .enqueued(s.callEnqueueWith({ delayMs: 500 }, A), A)
          .pass(20_000)
          .claim({ id: A, token: T1 })
          .settle('ack', A, T1)
          .end()
          .open([completed]);
      },
    ],
  };

  it.each(Object.entries(bad))('%s', (_name, [invariant, send]) => {
    expect(found(send())).toContain(invariant);
  });

  it('is tested for each invariant', () => {
    const reported = new Set(Object.values(bad).map(([invariant]) => invariant));
    expect(reported.size).toBe(18);
  });
});
