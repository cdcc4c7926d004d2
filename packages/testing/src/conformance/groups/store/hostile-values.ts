import { STORE_LIMITS } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { type Fixture, present, type TestGroup } from '../../fixture.js';

/** Distinct names that may confuse code, SQL, patterns, collations or terminals. */
export const NAMES = [
  'mail',
  'Mail',
  'MAIL',
  'mail ',
  ' mail',
  'máil',
  'ma\u0301il',
  'ｍａｉｌ',
  'mail\u0000',
  'mail\n',
  '%',
  '_ail',
  'm%',
  '\\',
  "'; drop table jobs; --",
  '"quoted"',
  '`ticked`',
  '$1',
  '$' + '{mail}',
  '../mail',
  '/',
  '.',
  '__proto__',
  'constructor',
  'toString',
  'null',
  'undefined',
  '0',
  '00',
  '\u202eliam',
  '\ufeffmail',
  '\ufffd',
  'ß',
  'ss',
  'İ',
  'i',
  '😀',
  '👩‍👩‍👧',
  'ä'.repeat(50),
  'n'.repeat(100),
];

export const TEXTS = [
  '',
  ' ',
  '\u0000',
  'a\u0000b',
  '\r\n',
  '\u2028\u2029',
  "'; drop table jobs; --",
  '\\\\"\'`$${}%s%d',
  '😀 née \u0301 \u202e',
  '\ufeff{}',
  '\ufffd',
  '\u{10ffff}',
  'x'.repeat(70_000),
];

const everyByte = Uint8Array.from({ length: 256 }, (_, index) => index);

async function throughStore(fixture: Fixture, payload: string | Uint8Array): Promise<unknown[]> {
  const id = await fixture.add({ payload });
  const job = await fixture.claimOne();
  await fixture.store.ack([{ id, token: job.token, result: payload }]);
  const { payload: kept, result } = await fixture.job(id);
  return [job.payload, kept, result];
}

export const hostileValueRules: TestGroup = {
  async 'keeps queues apart whose names differ in anything'(fixture) {
    const results = await fixture.enqueue(...NAMES.map((queue) => ({ queue, payload: queue })));
    expect((await fixture.store.queues()).map(({ name }) => name)).toEqual(NAMES.toSorted());
    for (const [index, queue] of NAMES.entries()) {
      expect((await fixture.store.browse({ queue }, { limit: 10 })).rows, queue).toMatchObject([{ queue }]);
      expect(await fixture.store.queues([queue]), queue).toMatchObject([{ name: queue }]);
      expect(await fixture.claim({ queues: [queue], leaseMs: 60_000 }), queue).toMatchObject([
        { id: present(results[index]).id, queue, payload: queue },
      ]);
    }
  },

  async 'distinguishes job names that differ in any way'(fixture) {
    await fixture.enqueue(...NAMES.map((name) => ({ name, payload: name })));
    for (const name of NAMES) {
      expect((await fixture.store.browse({ name }, { limit: 10 })).rows, name).toMatchObject([{ name }]);
      expect(await fixture.claim({ names: [name], leaseMs: 60_000 }), name).toMatchObject([{ name, payload: name }]);
    }
    expect(await fixture.claim()).toEqual([]);
  },

  async 'stores any string unchanged'(fixture) {
    for (const text of TEXTS) {
      expect(await throughStore(fixture, text), JSON.stringify(text.slice(0, 20))).toEqual([text, text, text]);
    }
  },

  async 'returns binary payloads as bytes'(fixture) {
    for (const bytes of [new Uint8Array(0), everyByte, new TextEncoder().encode('{"a":1}')]) {
      for (const kept of await throughStore(fixture, bytes)) {
        expect(kept).toBeInstanceOf(Uint8Array);
        expect([...(kept as Uint8Array)]).toEqual([...bytes]);
      }
    }
  },

  async 'copies a subarray and leaves its buffer intact'(fixture) {
    const complete = Uint8Array.from({ length: 64 }, (_, index) => index);
    const part = complete.subarray(10, 20);
    const id = await fixture.add({ payload: part });
    expect(complete.byteLength).toBe(64);
    expect(part.byteLength).toBe(10);
    complete.fill(255);
    const kept = (await fixture.job(id)).payload as Uint8Array;
    expect([...kept]).toEqual([10, 11, 12, 13, 14, 15, 16, 17, 18, 19]);
  },

  async 'stores the largest allowed numbers'(fixture) {
    const { priorityMax, maxAttemptsMax, delayMsMax, runAtMsMax, backoffMsMax } = STORE_LIMITS;
    const backoff = { kind: 'fixed', baseMs: backoffMsMax, maxMs: backoffMsMax, jitter: 'none' } as const;
    const largest = { priority: priorityMax, maxAttempts: maxAttemptsMax, backoff };
    const { id } = await fixture.leased(largest);
    await fixture.fail({ id, token: present((await fixture.store.leases(1))[0]).token });
    const job = await fixture.job(id);
    expect(job).toMatchObject({ priority: priorityMax, maxAttempts: maxAttemptsMax });
    expect(job.runAtMs - job.updatedAtMs).toBe(backoffMsMax);
    const delayed = await fixture.job(await fixture.add({ delayMs: delayMsMax }));
    expect(delayed.runAtMs - delayed.enqueuedAtMs).toBe(delayMsMax);
    expect((await fixture.job(await fixture.add({ runAtMs: runAtMsMax }))).runAtMs).toBe(runAtMsMax);
  },

  async 'stores unusual actor and worker names unchanged'(fixture) {
    for (const text of ["olga'); --", '😀', 'a\u0000b', 'x'.repeat(255)]) {
      const id = await fixture.dead();
      await fixture.store.redrive({ ids: [id] }, { actor: text, reason: text });
      expect((await fixture.job(id)).acts).toMatchObject([{ actor: text, reason: text }]);
      const job = await fixture.claimOne({ worker: text.slice(0, 100) });
      expect((await fixture.store.leases(1))[0]?.worker).toBe(text.slice(0, 100));
      await fixture.ack(job);
    }
  },

  async 'records an error that contains lone surrogates'(fixture) {
    const job = await fixture.leased();
    const error = { class: '\ud800', message: 'a\udfffb\u0000' };
    expect(await fixture.fail(job, 'dead', error)).toBe('ok');
    const kept = (await fixture.job(job.id)).attemptLog[0]?.error;
    expect(kept).toMatchObject({ class: '\ufffd', message: 'a\ufffdb\u0000' });
  },

  async 'ignores changes to its arguments after the call'(fixture) {
    const job = { queue: 'mail', name: 'send', payload: 'before', priority: 1 };
    const jobs = [job];
    const enqueued = fixture.store.enqueue(jobs);
    Object.assign(job, { payload: 'after', queue: 'print', priority: 2 });
    jobs.push({ queue: 'mail', name: 'send', payload: 'more', priority: 0 });
    expect(await enqueued).toHaveLength(1);
    expect(await fixture.claim()).toMatchObject([{ queue: 'mail', payload: 'before', priority: 1 }]);
  },
};
