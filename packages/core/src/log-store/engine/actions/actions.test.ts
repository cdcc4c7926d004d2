import { type ActionOutcome, LogCorruptError } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { captureIn, EngineHarness, newCapture, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { ACTION_SLICE_JOBS } from './action-writer.js';

describe('redrive', () => {
  it('makes dead jobs ready with 0 attempts, records the actor, and counts skipped jobs', () => {
    const harness = new EngineHarness();
    const [a, b] = harness.enqueue({}, {});
    const [job] = harness.claim({ limit: 1 });
    harness.fail(job!, 'dead');
    harness.advance(1);
    const ids = [a!, b!, 999].map((id) => harness.text(id)).concat('nonsense');
    const outcome = harness.act('redrive', { ids }, { actor: 'olga', reason: 'fixed' });
    expect(outcome).toEqual({ matched: 4, done: 1, skipped: { ready: 1, missing: 2 } });
    expect(harness.job(a!)).toMatchObject({
      state: 'ready',
      attempts: 0,
      attemptLog: [{ attempt: 1, outcome: 'failed' }],
      acts: [{ act: 'redrive', actor: 'olga', reason: 'fixed' }],
    });
    harness.reopen();
    expect(harness.claim().map(({ id, attempt }) => [id, attempt])).toEqual([
      [b, 1],
      [a, 1],
    ]);
    expect(harness.job(a!)!.attemptLog).toHaveLength(2);
  });

  it('selects all dead jobs of a queue', () => {
    const harness = new EngineHarness();
    harness.enqueue({}, {}, { shape: { ...SHAPE, queue: 'web' } });
    harness.fail(harness.claim({ queues: ['mail', 'web'] }), 'dead');
    expect(harness.act('redrive', { all: { state: 'dead', queue: 'mail' } })).toEqual({
      matched: 2,
      done: 2,
      skipped: {},
    });
    expect(harness.engine.queues()).toMatchObject([
      { name: 'mail', counts: { ready: 2, dead: 0 } },
      { name: 'web', counts: { ready: 0, dead: 1 } },
    ]);
    expect(harness.act('redrive', { all: { state: 'dead' } })).toMatchObject({ done: 1 });
  });
});

describe('cancel', () => {
  it('stops scheduled, ready and leased jobs, and records the actor', () => {
    const harness = new EngineHarness();
    const [ready, scheduled, leased] = harness.enqueue({}, { delayMs: 500 }, { shape: { ...SHAPE, queue: 'web' } });
    const [job] = harness.claim({ queues: ['web'] });
    const by = { actor: 'olga', reason: 'wrong customer' };
    expect(harness.act('cancel', harness.ids(ready!, scheduled!, leased!), by)).toEqual({
      matched: 3,
      done: 3,
      skipped: {},
    });
    const check = () => {
      expect(harness.claim({ queues: ['mail', 'web'] })).toEqual([]);
      for (const id of [ready!, scheduled!, leased!]) {
        expect(harness.job(id)).toMatchObject({
          state: 'cancelled',
          cancelCause: 'operator',
          acts: [{ act: 'cancel', ...by }],
        });
      }
      expect(harness.job(leased!)!.attemptLog).toMatchObject([{ attempt: 1, outcome: 'cancelled' }]);
      expect(harness.engine.leases(10)).toEqual([]);
    };
    check();
    harness.advance(60_000);
    check();
    harness.reopen('crashed');
    check();
    // The token stays invalid after a reopen.
    expect(harness.extend({ ...job!, leaseMs: 1000 })).toEqual(['cancelled']);
    expect(harness.ack(job!)).toEqual(['cancelled']);
    expect(harness.fail(job!)).toEqual(['cancelled']);
    expect(harness.release(job!)).toEqual(['cancelled']);
    check();
  });

  it('completes only when it is durable', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({});
    const result = newCapture<ActionOutcome>();
    harness.engine.act({ kind: 'cancel' }, harness.ids(id!), { actor: 'olga' }, captureIn(result));
    harness.engine.endTurn();
    expect(result.called).toBe(0);
    harness.files.finishSyncs();
    expect(result.value).toMatchObject({ done: 1 });
  });

  it('does not change the outcome of an earlier attempt', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({});
    harness.fail(harness.claim(), { retryInMs: 10 });
    harness.act('cancel', harness.ids(id!));
    expect(harness.job(id!)!.attemptLog.map(({ outcome }) => outcome)).toEqual(['failed']);
  });

  it('retains the most recently cancelled jobs of a queue', () => {
    const harness = new EngineHarness({ completedKept: 2 });
    const ids = harness.enqueue({}, {}, {}, {});
    harness.act('cancel', { all: { state: 'ready' } });
    const states = () => ids.map((id) => harness.state(id));
    expect(states()).toEqual([undefined, undefined, 'cancelled', 'cancelled']);
    harness.reopen();
    expect(states()).toEqual([undefined, undefined, 'cancelled', 'cancelled']);
  });
});

describe('remove', () => {
  it('permanently deletes jobs in every state except leased', () => {
    const harness = new EngineHarness();
    const ids = harness.enqueue({}, {}, {}, {}, {}, { delayMs: 500 });
    const [completed, dead, leased] = harness.claim({ limit: 3 });
    harness.ack(completed!);
    harness.fail(dead!, 'dead');
    harness.act('cancel', harness.ids(ids[3]!));
    expect(harness.act('remove', harness.ids(...ids))).toEqual({ matched: 6, done: 5, skipped: { leased: 1 } });
    expect(harness.ack(completed!)).toEqual(['missing']);
    const left = () => ids.filter((id) => harness.job(id) !== undefined);
    expect(left()).toEqual([leased!.id]);
    expect(harness.act('remove', harness.ids(ids[0]!))).toEqual({ matched: 1, done: 0, skipped: { missing: 1 } });
    harness.reopen('crashed');
    expect(left()).toEqual([leased!.id]);
    const { scheduled, ready, completed: done, dead: gone, cancelled } = harness.engine.queues()[0]!.counts;
    expect([scheduled, ready, done, gone, cancelled]).toEqual([1, 0, 0, 0, 0]);
  });

  it('frees retention slots of cancelled and completed jobs', () => {
    const harness = new EngineHarness({ completedKept: 2 });
    const [a, b, c, d, e, f] = harness.enqueue({}, {}, {}, {}, {}, {});
    harness.act('cancel', harness.ids(a!, b!));
    harness.act('remove', harness.ids(a!));
    harness.act('cancel', harness.ids(c!));
    const [first, second, third] = harness.claim();
    harness.ack(first!, second!);
    harness.act('remove', harness.ids(first!.id));
    harness.ack(third!);
    const states = () => [a, b, c, d, e, f].map((id) => harness.state(id!));
    expect(states()).toEqual([undefined, 'cancelled', 'cancelled', undefined, 'completed', 'completed']);
    harness.reopen();
    expect(states()).toEqual([undefined, 'cancelled', 'cancelled', undefined, 'completed', 'completed']);
  });
});

describe('runNow', () => {
  it('makes scheduled jobs ready behind those that already are', () => {
    const harness = new EngineHarness();
    const [later] = harness.enqueue({ delayMs: 60_000 });
    const [before] = harness.enqueue({});
    harness.advance(5);
    expect(harness.act('runNow', { all: { state: 'scheduled' } })).toMatchObject({ done: 1 });
    harness.advance(5);
    const [after] = harness.enqueue({});
    expect(harness.act('runNow', harness.ids(after!))).toMatchObject({ skipped: { ready: 1 } });
    harness.reopen('crashed');
    expect(harness.claim().map(({ id }) => id)).toEqual([before, later, after]);
    expect(harness.job(later!)!.acts).toMatchObject([{ act: 'runNow', actor: 'olga' }]);
  });

  it('keeps the rank of a retrying job', () => {
    const harness = new EngineHarness();
    const [first, second] = harness.enqueue({}, {});
    harness.fail(harness.claim({ limit: 1 }), { retryInMs: 60_000 });
    harness.advance(5);
    harness.act('runNow', harness.ids(first!));
    expect(harness.engine.queues()[0]).toMatchObject({ retrying: 0, counts: { ready: 2, scheduled: 0 } });
    expect(harness.claim().map(({ id, attempt }) => [id, attempt])).toEqual([
      [first, 2],
      [second, 1],
    ]);
  });

  it('wakes a waiting claim', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({ delayMs: 60_000 });
    const { result } = harness.startClaim({ waitMs: 1000 });
    harness.settle();
    expect(result.called).toBe(0);
    harness.act('runNow', harness.ids(id!));
    expect(result.value).toMatchObject([{ id }]);
  });
});

describe('transfer', () => {
  const other = { ...SHAPE, queue: 'other' };

  it('moves waiting jobs from several queues, and keeps their order after a crash', () => {
    const harness = new EngineHarness();
    const [a, b] = harness.enqueue({}, { delayMs: 10 });
    const [there] = harness.enqueue({ shape: other });
    const [c] = harness.enqueue({ shape: { ...SHAPE, queue: 'third' } });
    const action = { kind: 'transfer', queue: 'other' } as const;
    expect(harness.act(action, harness.ids(c!, a!, b!, there!))).toEqual({
      matched: 4,
      done: 3,
      skipped: { ready: 1 },
    });
    harness.reopen('crashed');
    harness.advance(20);
    expect(harness.claim()).toEqual([]);
    const claimed = harness.claim({ queues: ['other'] });
    expect(claimed.map(({ id }) => id)).toEqual([a, there, c, b]);
    expect(harness.job(c!)).toMatchObject({ queue: 'other', acts: [{ fromQueue: 'third', toQueue: 'other' }] });
    expect(harness.act({ ...action, queue: 'third' }, harness.ids(a!))).toMatchObject({
      done: 0,
      skipped: { leased: 1 },
    });
  });
});

describe('reprioritise', () => {
  it('reorders ready and scheduled jobs', () => {
    const harness = new EngineHarness();
    const ids = harness.enqueue({}, {}, {}, { delayMs: 10 }, {});
    const [a, b, c, d, e] = ids;
    expect(harness.act({ kind: 'reprioritise', priority: 9 }, harness.ids(a!, c!))).toMatchObject({ done: 2 });
    harness.act({ kind: 'reprioritise', priority: 4 }, harness.ids(d!));
    harness.advance(20);
    const order = [b, e, d, a, c];
    harness.reopen('crashed');
    const claimed = harness.claim();
    expect(claimed.map(({ id }) => id)).toEqual(order);
    expect(claimed.map(({ shape }) => shape.priority)).toEqual([0, 0, 4, 9, 9]);
    expect(harness.job(a!)).toMatchObject({ priority: 9, acts: [{ act: 'reprioritise', priority: 9 }] });
    expect(harness.act({ kind: 'reprioritise', priority: 1 }, harness.ids(a!))).toMatchObject({
      done: 0,
      skipped: { leased: 1 },
    });
  });
});

describe('a selection', () => {
  it('counts a repeated id once', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({});
    expect(harness.act('cancel', harness.ids(id!, id!))).toEqual({ matched: 1, done: 1, skipped: {} });
  });

  it('is counted and skipped if its state does not allow the action', () => {
    const harness = new EngineHarness();
    harness.enqueue({}, {}, { shape: { ...SHAPE, name: 'other' } });
    expect(harness.act('redrive', { all: { state: 'ready', name: 'send' } })).toEqual({
      matched: 2,
      done: 0,
      skipped: { ready: 2 },
    });
    expect(harness.act('redrive', { all: { state: 'dead' } })).toEqual({ matched: 0, done: 0, skipped: {} });
  });

  it('of many jobs lets claims through, completes once, and excludes jobs enqueued meanwhile', () => {
    const harness = new EngineHarness();
    const count = 6 * ACTION_SLICE_JOBS;
    const many = Array.from({ length: count }, () => ({}));
    harness.enqueue(...many);
    const result = newCapture<ActionOutcome>();
    harness.engine.act({ kind: 'cancel' }, { all: { state: 'ready' } }, { actor: 'olga' }, captureIn(result));
    harness.settle();
    expect(result.called).toBe(0);
    const [claimed] = harness.claim({ limit: 1 });
    const [late] = harness.enqueue({});
    for (let turn = 0; turn < 10 && result.called === 0; turn++) harness.advance(0);
    // A job that was leased meanwhile is skipped: leased jobs can be cancelled, but only ready ones were selected.
    expect(result.value).toEqual({ matched: count, done: count - 1, skipped: { leased: 1 } });
    expect(harness.ack(claimed!)).toEqual(['ok']);
    expect(harness.state(late!)).toBe('ready');
  });

  it('reports a job that changed state meanwhile as skipped, under its new state', () => {
    const harness = new EngineHarness({ completedKept: 1e6 });
    // The last job in the selection is claimed first.
    const many = Array.from({ length: 6 * ACTION_SLICE_JOBS - 1 }, () => ({ shape: { ...SHAPE, priority: 1 } }));
    harness.enqueue(...many, {});
    const result = newCapture<ActionOutcome>();
    harness.engine.act({ kind: 'cancel' }, { all: { state: 'ready' } }, { actor: 'olga' }, captureIn(result));
    harness.settle();
    const [claimed] = harness.claim({ limit: 1 });
    harness.ack(claimed!);
    for (let turn = 0; turn < 10 && result.called === 0; turn++) harness.advance(0);
    const done = 6 * ACTION_SLICE_JOBS - 1;
    expect(result.value).toEqual({ matched: done + 1, done, skipped: { completed: 1 } });
  });

  it('is fully processed before a close completes', () => {
    const harness = new EngineHarness({ completedKept: 1e6 });
    harness.enqueue(...Array.from({ length: 3 * ACTION_SLICE_JOBS }, () => ({})));
    const result = newCapture<ActionOutcome>();
    harness.engine.act({ kind: 'cancel' }, { all: { state: 'ready' } }, { actor: 'olga' }, captureIn(result));
    let closed = 0;
    harness.engine.close(() => closed++);
    harness.settle();
    for (let turn = 0; turn < 10 && closed === 0; turn++) harness.advance(0);
    expect([closed, result.value?.done]).toEqual([1, 3 * ACTION_SLICE_JOBS]);
  });

  it('has an unknown outcome if the store fails partway', () => {
    const harness = new EngineHarness();
    harness.enqueue(...Array.from({ length: 2 * ACTION_SLICE_JOBS }, () => ({})));
    const result = newCapture<ActionOutcome>();
    harness.engine.act({ kind: 'cancel' }, { all: { state: 'ready' } }, { actor: 'olga' }, captureIn(result));
    harness.files.plan = { atStep: harness.files.steps, fault: 'EIO' };
    harness.settle();
    harness.advance(0);
    expect([result.called, result.error?.outcome]).toEqual([1, 'unknown']);
  });
});

describe('clone', () => {
  it('creates a durable, linked copy and leaves the original unchanged', () => {
    const harness = new EngineHarness();
    const shape = { ...SHAPE, priority: 3, maxAttempts: 2 };
    const [original] = harness.enqueue({ shape, payload: '{"a":1}' });
    harness.fail(harness.claim(), 'dead');
    const before = harness.job(original!);
    const same = harness.clone(original!, undefined, { actor: 'olga', reason: 'again' });
    const other = harness.clone(original!, '{"a":2}');
    expect(harness.job(original!)).toEqual(before);
    harness.reopen('crashed');
    expect(harness.job(original!)).toEqual(before);
    expect(harness.job(same!)).toMatchObject({
      state: 'ready',
      priority: 3,
      attempts: 0,
      maxAttempts: 2,
      payload: '{"a":1}',
      clonedFrom: harness.text(original!),
      acts: [{ act: 'clone', actor: 'olga', reason: 'again' }],
    });
    expect(harness.job(other!)).toMatchObject({ payload: '{"a":2}', clonedFrom: harness.text(original!) });
    expect(harness.claim().map(({ id, payload }) => [id, payload])).toEqual([
      [same, '{"a":1}'],
      [other, '{"a":2}'],
    ]);
  });

  it('returns undefined for a missing job, and fails only this call for a corrupt payload', () => {
    const harness = new EngineHarness();
    expect(harness.clone(4711)).toBeUndefined();
    const [id] = harness.enqueue({ payload: '"unreadable"' });
    harness.reopen();
    harness.damage('"unreadable"');
    expect(() => harness.clone(id!)).toThrow(LogCorruptError);
    expect(harness.clone(id!, '{}')).toBe(id! + 1);
  });

  it('fails only this call on a read error', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({ extras: { headers: { traceparent: '00-1-2-01' } } });
    harness.reopen();
    harness.files.readFailures = 1;
    expect(() => harness.clone(id!, '{}')).toThrow(
      expect.objectContaining({ code: 'STORE_FAILED', outcome: 'rejected' }),
    );
    harness.files.readFailures = 0;
    expect(harness.fatal).toEqual([]);
    expect(harness.clone(id!, '{}')).toBe(id! + 1);
  });
});
