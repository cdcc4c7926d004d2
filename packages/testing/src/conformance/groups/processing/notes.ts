import { InvalidArgumentError, type LeaseRef, type NoteItem } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { type Fixture, refOf, type TestGroup, untyped } from '../../fixture.js';

const AT_MS = 1_700_000_000_000;

function line(text: string, atMs = AT_MS) {
  return { atMs, text };
}

/** Returns lines numbered `from` to `to - 1`. */
function numbered(from: number, to: number) {
  return Array.from({ length: to - from }, (_, index) => line(`line ${from + index}`, AT_MS + from + index));
}

async function note(fixture: Fixture, ref: LeaseRef, reported: Omit<NoteItem, keyof LeaseRef>) {
  return (await fixture.store.note([{ ...refOf(ref), ...reported }]))[0];
}

async function attempts(fixture: Fixture, id: string) {
  return (await fixture.job(id)).attemptLog.map(({ progress, lines, droppedLines }) => ({
    progress,
    lines: lines?.map(({ text }) => text),
    droppedLines,
  }));
}

export const noteRules: TestGroup = {
  async 'expose progress and log lines while the job runs, and change nothing else'(fixture) {
    const job = await fixture.leased();
    const before = await fixture.job(job.id);
    await fixture.time.advance(10);
    expect(await note(fixture, job, { progress: '0.25', lines: [line('begun'), line('going')] })).toBe('ok');
    const { progress, attemptLog, ...rest } = await fixture.job(job.id);
    expect(progress).toBe('0.25');
    expect(attemptLog).toMatchObject([{ progress: '0.25', lines: [line('begun'), line('going')], outcome: 'running' }]);
    expect(attemptLog[0]).not.toHaveProperty('droppedLines');
    expect({ ...rest, attemptLog: [], lease: {} }).toEqual({ ...before, attemptLog: [], lease: {} });
    expect(await fixture.store.leases(1)).toMatchObject([{ id: job.id, progress: '0.25', extensions: 0 }]);
  },

  async 'add no fields if they are empty'(fixture) {
    const job = await fixture.leased();
    await note(fixture, job, {});
    const shown = await fixture.job(job.id);
    for (const row of [shown, ...shown.attemptLog, ...(await fixture.store.leases(1))]) {
      for (const key of ['progress', 'lines', 'droppedLines']) expect(row).not.toHaveProperty(key);
    }
  },

  async 'replace progress, append lines and keep omitted fields'(fixture) {
    const job = await fixture.leased();
    await note(fixture, job, { progress: '{"step":"read"}' });
    await note(fixture, job, { lines: [line('a')] });
    await note(fixture, job, { progress: '"half"' });
    await note(fixture, job, { lines: [line('b'), line('c')] });
    expect(await attempts(fixture, job.id)).toEqual([
      { progress: '"half"', lines: ['a', 'b', 'c'], droppedLines: undefined },
    ]);
  },

  async 'stay with their attempt, however it ends'(fixture) {
    const job = await fixture.leased({ backoff: { kind: 'fixed', baseMs: 0 } });
    await note(fixture, job, { progress: '1', lines: [line('one')] });
    await fixture.fail(job, 0);
    const second = await fixture.claimOne();
    expect((await fixture.job(job.id)).progress).toBeUndefined();
    await note(fixture, second, { progress: '2', lines: [line('two')] });
    await fixture.release(second);
    const third = await fixture.claimOne();
    await note(fixture, third, { lines: [line('three')] });
    await fixture.ack(third, '"done"');
    const shown = await fixture.job(job.id);
    expect(shown).toMatchObject({ state: 'completed', result: '"done"' });
    expect(shown.progress).toBeUndefined();
    expect(await attempts(fixture, job.id)).toEqual([
      { progress: '1', lines: ['one'], droppedLines: undefined },
      { progress: '2', lines: ['two'], droppedLines: undefined },
      { progress: undefined, lines: ['three'], droppedLines: undefined },
    ]);
  },

  async 'are not recorded without the active token'(fixture) {
    const first = await fixture.leased();
    await fixture.release(first);
    expect(await note(fixture, first, { progress: '1' })).toBe('stale');
    const second = await fixture.claimOne();
    expect(await note(fixture, first, { progress: '1', lines: [line('late')] })).toBe('stale');
    expect(await attempts(fixture, first.id)).toEqual(Array(2).fill({}));
    await fixture.store.cancel({ ids: [second.id] }, { actor: 'olga' });
    expect(await note(fixture, second, { progress: '1' })).toBe('cancelled');
    const done = await fixture.leased();
    await fixture.ack(done);
    expect(await note(fixture, done, { progress: '1' })).toBe('stale');
    expect(await note(fixture, { id: 'unknown', token: done.token }, { progress: '1' })).toBe('missing');
  },

  async 'return one result per item, in order'(fixture) {
    await fixture.enqueue({}, {}, {});
    const [one, two, three] = (await fixture.claim()).map(refOf) as [LeaseRef, LeaseRef, LeaseRef];
    await fixture.ack(two);
    const items = [one, two, { ...three, token: one.token }, three].map((ref, index) => ({
      ...ref,
      progress: `${index}`,
    }));
    expect(await fixture.store.note(items)).toEqual(['ok', 'stale', 'stale', 'ok']);
    expect((await fixture.job(one.id)).progress).toBe('0');
    expect((await fixture.job(three.id)).progress).toBe('3');
    expect(await fixture.store.note([])).toEqual([]);
  },

  async 'retain the newest lines of a job and count the dropped ones'(fixture) {
    const max = STORE_LIMITS.logLinesMax;
    const first = await fixture.leased({ backoff: { kind: 'fixed', baseMs: 0 } });
    await note(fixture, first, { lines: numbered(0, 30) });
    await fixture.fail(first, 0);
    const second = await fixture.claimOne();
    await note(fixture, second, { lines: numbered(0, max - 10), droppedLines: 5 });
    expect(await attempts(fixture, first.id)).toEqual([
      { lines: numbered(20, 30).map(({ text }) => text), droppedLines: 20 },
      { lines: numbered(0, max - 10).map(({ text }) => text), droppedLines: 5 },
    ]);
    await note(fixture, second, { lines: numbered(max, 3 * max) });
    expect(await attempts(fixture, first.id)).toEqual([
      { droppedLines: 30 },
      { lines: numbered(2 * max, 3 * max).map(({ text }) => text), droppedLines: 2 * max - 10 + 5 },
    ]);
  },

  async 'enforce the byte limits per line and per job'(fixture) {
    const job = await fixture.leased();
    const bytes = STORE_LIMITS.logLineBytesMax;
    const long = 'ü'.repeat(bytes);
    const fitting = STORE_LIMITS.logBytesMax / bytes;
    await note(fixture, job, { lines: [line('first'), ...Array.from({ length: fitting }, () => line(long))] });
    const cut = 'ü'.repeat(bytes / 2);
    expect(await attempts(fixture, job.id)).toEqual([{ lines: Array(fitting).fill(cut), droppedLines: 1 }]);
    await note(fixture, job, { lines: [line('last')] });
    expect(await attempts(fixture, job.id)).toEqual([
      { lines: [...Array(fitting - 1).fill(cut), 'last'], droppedLines: 2 },
    ]);
  },

  async 'store unusual strings unchanged'(fixture) {
    const job = await fixture.leased();
    const odd = ['', 'two\nlines', '\u0000', 'привет 🙂', '"quoted"'];
    await note(fixture, job, { progress: '{"text":"привет 🙂"}', lines: odd.map((text) => line(text)) });
    expect(await attempts(fixture, job.id)).toMatchObject([{ progress: '{"text":"привет 🙂"}', lines: odd }]);
  },

  async 'are rejected as a whole if one item is invalid'(fixture) {
    const job = await fixture.leased();
    const ref = refOf(job);
    const bad = [
      { ...ref, progress: 'no JSON' },
      { ...ref, progress: untyped<string>(0.5) },
      { ...ref, progress: JSON.stringify('x'.repeat(STORE_LIMITS.progressBytesMax)) },
      { ...ref, lines: untyped<[]>('line') },
      { ...ref, lines: [untyped<{ atMs: number; text: string }>('line')] },
      { ...ref, lines: [{ atMs: Number.NaN, text: 'line' }] },
      { ...ref, droppedLines: -1 },
      { id: job.id, token: untyped<string>(7) },
    ];
    for (const item of bad) {
      await expect(fixture.store.note([{ ...ref, progress: '1' }, item])).rejects.toThrow(InvalidArgumentError);
    }
    expect((await fixture.job(job.id)).progress).toBeUndefined();
  },

  async 'survive a restart'(fixture) {
    const job = await fixture.leased({ maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 0 } });
    await note(fixture, job, { progress: '0.5', lines: [line('before')] });
    await fixture.release(job);
    await fixture.reopen('closed');
    const again = await fixture.claimOne();
    await note(fixture, again, { lines: [line('after')] });
    await fixture.ack(again);
    expect(await attempts(fixture, job.id)).toEqual([{ progress: '0.5', lines: ['before'] }, { lines: ['after'] }]);
  },
};
