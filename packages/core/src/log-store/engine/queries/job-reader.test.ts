import { CursorInvalidError, LogCorruptError, LogVersionError } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import { SegmentedLog } from '../../log/segmented-log.js';
import { BodyWriter } from '../../state/records/record-body.js';
import { RECORD } from '../../state/records/record-kinds.js';

describe('browse', () => {
  it('pages newest first with an opaque cursor and an exact total', () => {
    const harness = new EngineHarness();
    const ids = harness.enqueue({}, {}, {}, {}, { shape: { ...SHAPE, queue: 'web' } });
    const first = harness.engine.browse({ queue: 'mail' }, { limit: 3 });
    expect(first.rows.map(({ id }) => id)).toEqual([ids[3], ids[2], ids[1]].map((id) => harness.text(id!)));
    expect(first.total).toEqual({ value: 4, relation: 'exact' });
    harness.enqueue({});
    const second = harness.engine.browse({ queue: 'mail' }, { limit: 3, cursor: first.next! });
    expect(second.rows.map(({ id }) => id)).toEqual([harness.text(ids[0]!)]);
    expect(second.next).toBeUndefined();
    expect(harness.engine.browse({ state: 'ready', name: 'send' }, { limit: 1 }).total.value).toBe(6);
    expect(harness.engine.browse({ state: 'dead' }, { limit: 1 })).toEqual({
      rows: [],
      total: { value: 0, relation: 'exact' },
    });
  });

  it.each(['', 'x', 'zzzzz-1', '00000-1'])('rejects the cursor %j', (cursor) => {
    const harness = new EngineHarness();
    harness.enqueue({});
    expect(() => harness.engine.browse({}, { limit: 1, cursor })).toThrow(CursorInvalidError);
    expect(() => harness.engine.browse({}, { limit: 1, cursor: harness.text(3) })).toThrow(CursorInvalidError);
  });

  it('shows the first line of the last error only for retrying and dead jobs, even after a release', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({});
    harness.fail(harness.claim()[0]!, 'backoff', { class: 'Oops', message: 'first line\nsecond line' });
    const row = () => harness.engine.browse({}, { limit: 1 }).rows[0]!;
    expect(row().lastError).toEqual({ class: 'Oops', message: 'first line' });
    harness.advance(1000);
    expect(row().lastError).toBeUndefined();
    harness.release({ ...harness.claim()[0]!, delayMs: 10 });
    expect(row()).toMatchObject({ id: harness.text(id!), attempts: 1, lastError: { message: 'first line' } });
  });

  it('shows the last error after many snoozes', () => {
    const harness = new EngineHarness();
    harness.enqueue({});
    harness.fail(harness.claim()[0]!, { retryInMs: 10 });
    for (let snooze = 0; snooze < 49; snooze++) {
      harness.advance(10);
      harness.release({ ...harness.claim()[0]!, delayMs: 10 });
    }
    expect(harness.engine.browse({}, { limit: 1 }).rows).toMatchObject([{ lastError: { class: 'TypeError' } }]);
  });
});

describe('queues', () => {
  const inQueue = (queue: string) => ({ shape: { ...SHAPE, queue } });

  it('are paged by name, including queues created after an earlier listing', () => {
    const harness = new EngineHarness();
    harness.enqueue(inQueue('d'), inQueue('b'), inQueue('b2'));
    const names = (after?: string, limit?: number) => harness.engine.queues(after, limit).map(({ name }) => name);
    expect(names()).toEqual(['b', 'b2', 'd']);
    harness.enqueue(inQueue('a'), inQueue('c'));
    expect(names()).toEqual(['a', 'b', 'b2', 'c', 'd']);
    expect([names('', 2), names('b', 2), names('bb', 2), names('c', 2), names('d', 2)]).toEqual([
      ['a', 'b'],
      ['b2', 'c'],
      ['c', 'd'],
      ['d'],
      [],
    ]);
  });

  it('can be scanned up by name, skipping unknown ones', () => {
    const harness = new EngineHarness();
    harness.enqueue(inQueue('b'), inQueue('a'), inQueue('c'));
    const [a, , c] = harness.engine.queues();
    expect(harness.engine.namedQueues(['a', 'aa', 'c'])).toEqual([a, c]);
    expect(harness.engine.namedQueues([])).toEqual([]);
  });

  it('share one throughput series while they are idle', () => {
    const harness = new EngineHarness();
    harness.enqueue(inQueue('idle'), inQueue('rests'), inQueue('works'));
    harness.advance(600_000);
    harness.enqueue(inQueue('works'));
    const [idle, rests, works] = harness.engine.queues().map(({ throughput }) => throughput);
    for (const kind of ['enqueued', 'completed', 'failed'] as const) expect(idle![kind]).toBe(rests![kind]);
    expect(works!.completed).toBe(idle!.completed);
    expect(works!.enqueued).not.toBe(idle!.enqueued);
  });
});

describe('job', () => {
  it('returns the full history across reopens, oldest first, and the record location', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({ payload: '{"a":1}' });
    const startMs = harness.clock.now();
    harness.fail(harness.claim()[0]!, { retryInMs: 0 }, { class: 'A', message: 'm', stack: 's' });
    harness.release(harness.claim()[0]!);
    harness.claim({ leaseMs: 500, worker: 'w2' });
    harness.advance(500);
    harness.advance(1000);
    harness.claim({ worker: 'w3' });
    harness.reopen('closed');
    harness.advance(1000);
    harness.fail(harness.claim({ worker: 'w4' })[0]!, 'dead');
    harness.act('redrive', { ids: [harness.text(id!)] });
    harness.ack({ ...harness.claim()[0]!, result: new Uint8Array([7]) });
    const job = harness.job(id!)!;
    expect(job.attemptLog.map(({ attempt, outcome, worker }) => `${attempt} ${outcome} ${worker}`)).toEqual([
      '1 failed worker-1',
      '2 released worker-1',
      '2 leaseExpired w2',
      '3 processEnded w3',
      '4 failed w4',
      '1 completed worker-1',
    ]);
    expect(job.attemptLog[0]).toMatchObject({ startedAtMs: startMs, endedAtMs: startMs, error: { stack: 's' } });
    expect(job.acts).toMatchObject([{ act: 'redrive', actor: 'olga' }]);
    expect(job).toMatchObject({ state: 'completed', payload: '{"a":1}', payloadBytes: 7, result: new Uint8Array([7]) });
    expect(job.record).toMatchObject({ file: expect.stringMatching(/0000000001\.segment$/) });
    expect(harness.job(4711)).toBeUndefined();
    expect(harness.engine.job('nonsense')).toBeUndefined();
  });

  it('throws for a corrupt record without stopping the engine', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({ payload: '"mark me"' });
    harness.reopen('closed');
    harness.damage('"mark me"');
    expect(() => harness.job(id!)).toThrow(LogCorruptError);
    expect(harness.engine.browse({}, { limit: 1 }).rows).toHaveLength(1);
    expect(harness.fatal).toEqual([]);
  });
});

describe('queues and storage', () => {
  it('report counts, the longest wait and recent throughput, also after a reopen', () => {
    const harness = new EngineHarness();
    harness.enqueue({ shape: { ...SHAPE, queue: 'b' } });
    harness.enqueue({}, {}, { delayMs: 60_000 });
    const atMs = harness.clock.now();
    harness.ack(harness.claim({ limit: 1 })[0]!);
    harness.fail(harness.claim({ queues: ['b'] })[0]!);
    const inspect = () => {
      const [b, mail] = harness.engine.queues();
      expect(b).toMatchObject({ name: 'b', retrying: 1, counts: { scheduled: 1, ready: 0 } });
      expect(b!.throughput.failed.at(-1)).toBe(1);
      expect(mail).toMatchObject({ name: 'mail', retrying: 0, oldestReadyAtMs: atMs });
      expect(mail!.counts).toEqual({ scheduled: 1, ready: 1, leased: 0, completed: 1, dead: 0, cancelled: 0 });
      expect([mail!.throughput.enqueued.at(-1), mail!.throughput.completed.at(-1)]).toEqual([3, 1]);
    };
    inspect();
    harness.reopen('closed');
    inspect();
    const storage = harness.engine.storage();
    expect(storage).toMatchObject({
      kind: 'log',
      location: '/store',
      storeId: expect.stringMatching(/^[0-9a-f]{32}$/),
    });
    expect(storage.recovery).toMatchObject({ kind: 'clean', epoch: 2, recordsReplayed: 8 });
  });
});

describe('an inconsistent log', () => {
  /** Appends a record to a closed store, bypassing the engine. */
  function append(kind: number, bodyBytes: number, flags: number, fill: (writer: BodyWriter) => void): EngineHarness {
    const harness = new EngineHarness();
    harness.enqueue({});
    harness.close();
    const { clock, random, files: fileSystem } = harness;
    const log = SegmentedLog.open(
      { directory: '/store', fileSystem, random, segmentBytes: 65_536, now: () => clock.now(), monotonicMs: () => 0 },
      { record: () => {}, nextId: () => 2 },
    );
    fill(new BodyWriter(log.reserve(kind, bodyBytes, flags)));
    log.write(2);
    log.close();
    return harness;
  }

  it.each([
    [
      'an ack of a job that is not leased',
      RECORD.release,
      40,
      (writer: BodyWriter) => writer.u64(1).u64(1).u64(1).u64(0).u64(1),
    ],
    [
      'a record of an unknown job',
      RECORD.release,
      40,
      (writer: BodyWriter) => writer.u64(1).u64(99).u64(1).u64(0).u64(1),
    ],
    ['a record that is too short', RECORD.release, 8, (writer: BodyWriter) => writer.u64(1)],
  ])('is rejected: %s', (_, kind, bodyBytes, fill) => {
    const harness = append(kind, bodyBytes, 0, fill);
    const before = harness.disk.contents();
    expect(() => harness.reopen('killed')).toThrow(LogCorruptError);
    expect(harness.disk.contents()).toEqual(before);
  });

  it('is rejected for an unknown record kind, unless the record is marked as skippable', () => {
    expect(() => append(77, 8, 0, (writer) => writer.u64(1)).reopen('killed')).toThrow(LogVersionError);
    const harness = append(77, 8, 1, (writer) => writer.u64(1));
    harness.reopen('killed');
    expect(harness.claim()).toHaveLength(1);
  });
});
