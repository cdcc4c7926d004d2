import { InvalidArgumentError, InvalidJobError, PayloadNotJsonError } from '@holdfast/contract';
import { describe, expect, expectTypeOf, it } from 'vitest';
import { richCodec } from '../codecs/rich-codec.js';
import type { JobOptions } from '../job-options/job-options.js';
import { mysqlOutbox, mysqlOutboxTable } from './mysql-outbox.js';
import { OutboxRowRejectedError } from './outbox-errors.js';
import { type PgOutboxClient, pgOutbox, pgOutboxTable } from './pg-outbox.js';

interface ReceiptJobs {
  send: { orderId: string };
}

/** A pool that must not be used. */
const pool = {
  connect: () => Promise.reject(new Error('unexpected connection')),
  getConnection: () => Promise.reject(new Error('unexpected connection')),
};
const outbox = pgOutbox<ReceiptJobs>(pool, { table: 'outbox' });

/** An outbox with three rows, of which the second is rejected. Statements that match `failing` throw. */
function scripted(failing = /^nothing/, lockedId = '') {
  const calls: [string, unknown[]][] = [];
  const released: (boolean | undefined)[] = [];
  const listeners: unknown[] = [];
  const rows = [1, 2, 3].map((id) => ({
    id_text: `${id}`,
    request_id: `r-${id}`,
    name: 'send',
    payload: '1',
    options: null,
  }));
  const client = {
    async query(text: string, values: unknown[]) {
      calls.push([text, values]);
      if (failing.test(text)) throw new Error(`${text.split(' ')[0]} failed`);
      if (!text.endsWith('SKIP LOCKED')) return { rows: text.startsWith('SELECT') ? rows : [] };
      return { rows: rows.filter(({ id_text }) => values.includes(id_text) && id_text !== lockedId) };
    },
    on: (_event: 'error', listener: unknown) => listeners.push(listener),
    removeListener: (_event: 'error', listener: unknown) => listeners.splice(listeners.indexOf(listener), 1),
    release: (destroy?: boolean) => void released.push(destroy),
  };
  const own = pgOutbox({ connect: async () => client }, { table: 'outbox' });
  const carry = () =>
    own.carry(10, async (handed) => {
      const rejected = handed[1]!;
      return new Map([[rejected, new OutboxRowRejectedError('receipts', rejected, new Error('The payload is a \0'))]]);
    });
  return { asked: calls, released, listeners, carry };
}

describe('a table outbox', () => {
  it('builds the INSERT statement for each database', () => {
    expect(outbox.insert('send', { orderId: 'o-1' })).toEqual({
      text: 'INSERT INTO "outbox" (name, payload, options) VALUES ($1, $2, $3)',
      values: ['send', '{"orderId":"o-1"}', null],
    });
    const options = { runAtMs: 5, headers: { trace: 'a' } };
    expect(mysqlOutbox(pool, { table: 'sales.outbox' }).insert('send', 1, options)).toEqual({
      text: 'INSERT INTO `sales`.`outbox` (name, payload, options) VALUES (?, ?, ?)',
      values: ['send', '1', '{"runAtMs":5,"headers":{"trace":"a"}}'],
    });
  });

  it('runs the INSERT on the given client', async () => {
    const calls: unknown[] = [];
    const client: PgOutboxClient = {
      async query(...call) {
        calls.push(call);
        return { rows: [] };
      },
    };
    await outbox.add(client, 'send', { orderId: 'o-1' }, { priority: 1 });
    const { text, values } = outbox.insert('send', { orderId: 'o-1' }, { priority: 1 });
    expect(calls).toEqual([[text, values]]);
  });

  it('reads inherited options and omits undefined ones', () => {
    const options: JobOptions = Object.assign(Object.create({ delayMs: 5 }), {
      priority: undefined,
      maxAttempts: null,
    });
    expect(outbox.insert('send', { orderId: 'o-1' }, options).values[2]).toBe('{"maxAttempts":null,"delayMs":5}');
  });

  it('encodes payloads with the given codec, which must return strings', () => {
    const rich = pgOutbox(pool, { table: 'outbox', codec: richCodec });
    const [, payload] = rich.insert('send', { at: new Date(5) }).values;
    expect(richCodec.decode(String(payload))).toEqual({ at: new Date(5) });
    const codec = { encode: () => new Uint8Array(1), decode: () => undefined };
    expect(() => pgOutbox(pool, { table: 'outbox', codec }).insert('send', 1)).toThrow(/codec.*strings/);
  });

  it.each<[string, unknown, object | undefined, RegExp]>([
    ['', {}, undefined, /name must be a non-empty string/],
    ['x'.repeat(101), {}, undefined, /name/],
    ['send', 'x'.repeat(1024 * 1024), undefined, /payload/],
    ['send', {}, { delay: 5 }, /option delay is unknown/],
    ['send', {}, { requestId: 'mine' }, /option requestId is unknown/],
    ['send', {}, { priority: -1 }, /priority/],
    ['send', {}, { maxAttempts: Number.POSITIVE_INFINITY }, /maxAttempts/],
    ['send', {}, { backoff: { kind: 'soon' } }, /backoff/],
    ['send', {}, { delayMs: Number.NaN }, /delayMs/],
    ['send', {}, { delayMs: 1, runAtMs: 1 }, /runAtMs/],
    ['send', {}, { expiresInMs: 0 }, /expiresInMs/],
    ['send', {}, { timeoutMs: 0 }, /timeoutMs/],
    ['send', {}, { headers: { a: 1 } }, /headers/],
    ['send', {}, { dedupe: { key: '' } }, /dedupe/],
    ['send', {}, { dedupe: { key: 'k', onConflict: 'debounce', delayMsMax: 0 } }, /delayMsMax/],
    ['send', {}, { group: '' }, /group/],
    ['send', {}, { cost: 0.5 }, /cost/],
  ])('rejects an invalid job on insert: %.10s %.10o %o', (name, payload, options, problem) => {
    const untyped = pgOutbox(pool, { table: 'outbox' });
    expect(() => untyped.insert(name, payload, options)).toThrow(InvalidJobError);
    expect(() => untyped.insert(name, payload, options)).toThrow(problem);
  });

  it('names the part of the payload that is not JSON', async () => {
    const untyped = pgOutbox(pool, { table: 'outbox' });
    expect(() => untyped.insert('send', { at: new Map() })).toThrow(PayloadNotJsonError);
    expect(() => untyped.insert('send', { at: new Map() })).toThrow('payload.at');
    const client = { query: () => Promise.reject(new Error('unexpected query')) };
    await expect(untyped.add(client, 'send', { at: new Map() })).rejects.toThrow(PayloadNotJsonError);
  });

  it('rejects the pool as a client, because it is outside the transaction', async () => {
    const asPool = { ...pool, query: () => Promise.reject(new Error('unexpected query')) };
    const own = pgOutbox<ReceiptJobs>(asPool, { table: 'outbox' });
    await expect(own.add(asPool, 'send', { orderId: 'o-1' })).rejects.toThrow(
      /client is .*the client that runs your transaction/,
    );
  });

  it('accepts only table names that are safe to quote', () => {
    expect(pgOutboxTable('Order')).toContain('EXISTS "Order" (');
    expect(mysqlOutboxTable('a.b')).toContain('EXISTS `a`.`b` (');
    for (const table of ['', 'a b', 'a;drop', 'a"b', 'a`b', '1a', 'a.b.c', '.a', 'a.', 'ä', 'x'.repeat(64)]) {
      for (const make of [pgOutboxTable, mysqlOutboxTable])
        expect(() => make(table), table).toThrow(InvalidArgumentError);
      expect(() => pgOutbox(pool, { table }), table).toThrow(InvalidArgumentError);
    }
  });

  it('deletes stored rows and marks rejected ones in one transaction', async () => {
    const { asked: calls, released, carry } = scripted();
    expect(await carry()).toBe(3);
    expect(calls).toEqual([
      ['BEGIN ISOLATION LEVEL READ COMMITTED', []],
      [expect.stringContaining("set_config('idle_in_transaction_session_timeout', '30000', true)"), []],
      [expect.stringMatching(/^SELECT .* FROM "outbox" WHERE refused IS NULL ORDER BY id LIMIT \$1$/), [10]],
      [expect.stringMatching(/FOR UPDATE SKIP LOCKED$/), ['1']],
      [expect.stringMatching(/FOR UPDATE SKIP LOCKED$/), ['2', '3']],
      ['DELETE FROM "outbox" WHERE id IN ($1, $2)', ['1', '3']],
      ['UPDATE "outbox" SET refused = $1 WHERE id = $2', ['The payload is a \uFFFD.', '2']],
      ['COMMIT', []],
    ]);
    expect(released).toEqual([false]);
  });

  it.each(['1', '2', '3'])('carries nothing while row %s is locked', async (lockedId) => {
    const { asked: calls, carry } = scripted(undefined, lockedId);
    expect(await carry()).toEqual({ lockedId });
    expect(calls.filter(([text]) => /^(DELETE|UPDATE)/.test(text))).toEqual([]);
  });

  it('rolls back on failure and throws the first error', async () => {
    const { asked: calls, released, carry } = scripted(/^DELETE/);
    await expect(carry()).rejects.toThrow('DELETE failed');
    expect(calls.at(-1)).toEqual(['ROLLBACK', []]);
    expect(released).toEqual([false]);
  });

  it('destroys a connection that cannot roll back, and removes its listener', async () => {
    const { released, listeners, carry } = scripted(/^COMMIT|^ROLLBACK/);
    await expect(carry()).rejects.toThrow('COMMIT failed');
    expect([released, listeners]).toEqual([[true], []]);
  });

  it('finishes retrying rejected rows even if another relay rejects them again', async () => {
    const marked = Array.from({ length: 1500 }, (_, index) => `${index + 1}`);
    const unmarked: unknown[] = [];
    const query = async (text: string, values: unknown[]) => {
      if (text.startsWith('UPDATE')) unmarked.push(...values);
      if (unmarked.length > marked.length) throw new Error('The same rows again.');
      const after = text.includes('id >') ? Number(values[0]) : 0;
      return { rows: marked.slice(after, after + Number(values.at(-1))).map((id) => ({ id_text: id })) };
    };
    const client = { query, on() {}, removeListener() {}, release() {} };
    await pgOutbox({ connect: async () => client }, { table: 'outbox' }).retryRefused();
    expect(unmarked).toEqual(marked);
  });

  it('types the payload by job name', () => {
    expectTypeOf(outbox.insert<'send'>)
      .parameter(1)
      .toEqualTypeOf<{ orderId: string }>();
  });
});
