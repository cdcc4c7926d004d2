import type { ActivityEntry, AdminRole, JobStore } from '@holdfast/contract';
import { Queue, richCodec } from '@holdfast/core';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { HoldfastModule } from '../../../src/holdfast.module.js';
import { PLATFORMS, type Platform } from '../admin-app.js';
import { startRealApp } from '../real-app.js';

const JOB = { queue: 'eu.mail', name: 'send', payload: '{ "to": "ada@example.org" }' };

async function start(platform: Platform, { role = 'admin' as AdminRole, allowEnqueue = true } = {}) {
  const mail = HoldfastModule.registerQueue({
    name: 'mail',
    queueName: 'eu.mail',
    schemas: { send: z.object({ to: z.email() }) },
    codec: richCodec,
    defaults: { maxAttempts: 9, priority: 4 },
  });
  const app = await startRealApp(platform, { authorize: () => ({ role, actor: 'ada' }), allowEnqueue }, [mail]);
  const audit = async (): Promise<ActivityEntry[]> => (await app.get('activity')).body.entries;
  return { ...app, audit };
}

async function jobsIn(store: JobStore): Promise<number> {
  return (await store.browse({ queue: JOB.queue }, { limit: 10 })).rows.length;
}

describe.each(process.env.HOLDFAST_TEST_FULL ? PLATFORMS : ['express'])('POST enqueue on %s', (platform) => {
  it("stores the job with the queue's codec and defaults, and records it without its payload", async () => {
    const { get, post, store, audit } = await start(platform);
    expect((await get('enqueue/queues')).body.queues).toEqual([
      { queue: 'eu.mail', jobs: [{ name: 'send', hasSchema: true }] },
    ]);
    const options = { priority: 1, group: 'acme', cost: 3 };
    const { body } = await post('enqueue', { ...JOB, delayMs: 60_000, ...options, reason: 'ticket 7' }).expect(200);
    expect(await store.job(body.id)).toMatchObject({
      state: 'scheduled',
      maxAttempts: 9,
      ...options,
      payload: richCodec.encode({ to: 'ada@example.org' }, 'payload'),
    });
    const entries = await audit();
    const target = { queue: 'eu.mail', ids: [body.id] };
    expect(entries).toMatchObject([{ act: 'enqueue', actor: 'ada', reason: 'ticket 7', status: 'done', target }]);
    expect(JSON.stringify(entries)).not.toContain('ada@example.org');
  });

  it.each([
    ['no rule', {}],
    ['a rule that hides every header', { redactPaths: ['*'] }],
    [
      'a function that drops headers and stacks',
      {
        redact: ({ headers, ...job }) => ({
          ...job,
          ...(headers && { group: JSON.stringify(headers) }),
          attemptLog: job.attemptLog.map((attempt) => ({ ...attempt, error: { class: 'Error', message: 'hidden' } })),
        }),
      },
    ],
  ])('shows retryForMs as an option and never as a header, with %s', async (_, redaction) => {
    const settings = {
      authorize: () => ({ role: 'admin', actor: 'ada' }),
      allowEnqueue: true,
      allowClone: true,
      ...redaction,
    };
    const { get, post, store } = await startRealApp(platform, settings, [HoldfastModule.registerQueue({ name: 'q' })]);
    const enqueue = (retryForMs) => post('enqueue', { queue: 'q', name: 'x', payload: '1', retryForMs }).expect(200);
    const { id } = (await enqueue(54_321)).body;
    const [{ token }] = await store.claim({ queues: ['q'], limit: 1, leaseMs: 60_000, worker: 'w' });
    const limit = { option: 'retryForMs', reason: 'its time for retries would have been exceeded' };
    const error = { class: 'Error', message: 'no', endedBy: 'retryForMs' };
    // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
    await store.fail([{ id, token, error, then: 'dead' }]);
    await new Queue('q', { store }).schedule('x', { cron: '0 0 1 1 *', retryForMs: 54_321 });
    const clone = (await post(`jobs/${id}/actions/clone`).expect(200)).body;

    const dead = (await get(`jobs/${id}`)).body.job;
    expect(dead.retryLimit).toEqual(limit);
    const shown = [
      dead,
      (await get(`jobs/${clone.id}`)).body.job,
      (await get('schedules/detail?queue=q&key=x')).body.schedule.job,
      JSON.parse((await get('export?state=dead&format=jsonl').buffer()).text),
    ];
    expect(shown.map(({ retryForMs, redacted }) => [retryForMs, redacted])).toEqual(Array(4).fill([54_321, undefined]));
    expect(JSON.stringify(shown)).not.toContain('holdfast-retry-for');
    for (const text of ['retry-for', '54321']) expect((await get(`jobs?text=${text}`)).body.rows).toEqual([]);
    expect((await get(`jobs/${(await enqueue(null)).body.id}`)).body.job.retryForMs).toBeNull();
  });

  it('creates one job and one audit entry however often a request is repeated', async () => {
    const { post, store, audit } = await start(platform);
    const send = () => post('enqueue', { ...JOB, requestId: 'r-1' }).expect(200);
    const responses = [...(await Promise.all([send(), send(), send()])), await send()];
    expect(new Set(responses.map(({ body }) => body.id)).size).toBe(1);
    expect(await audit()).toHaveLength(1);

    const other = await post('enqueue', { ...JOB, payload: '{"to":"bob@example.org"}', requestId: 'r-1' }).expect(409);
    expect(other.body.code).toBe('REQUEST_MISMATCH');
    expect((await audit()).map(({ status }) => status).sort()).toEqual(['done', 'failed']);
    expect(await jobsIn(store)).toBe(1);
  });

  it('records the id of an action, so that its sender can find the outcome', async () => {
    const { post, audit } = await start(platform);
    const rejected = await post('enqueue', JOB).set('X-Holdfast-Action-Id', 'a b').expect(400);
    expect(rejected.body.detail).toMatch(/^X-Holdfast-Action-Id must be 1 to 64 letters/);
    const { body } = await post('enqueue', JOB).set('X-Holdfast-Action-Id', 'a-1').expect(200);
    expect(await audit()).toMatchObject([{ actionId: 'a-1', status: 'done', target: { ids: [body.id] } }]);
  });

  it('rejects invalid input before it writes anything', async () => {
    const { post, store, audit } = await start(platform);
    const cases: [object, string][] = [
      [{ payload: '{"to":"nobody"}' }, 'payload.to'],
      [{ payload: "{to:'ada'}" }, 'not valid JSON'],
      [{ payload: { to: 'ada@example.org' } }, 'a string that contains JSON'],
      [{ name: 'other', payload: '{"order":12345678901234567890}' }, 'Write it as a string'],
      [{ name: 'other', payload: `${'['.repeat(20_000)}${']'.repeat(20_000)}` }, 'payload'],
      [{ name: 'Send ', payload: '{}' }, 'Did you mean "send"?'],
      [{ name: 'n'.repeat(101) }, 'name'],
      [{ queue: 'mail' }, 'Registered queues: "eu.mail"'],
      [{ delayMs: -1 }, 'delayMs'],
      [{ retryForMs: 1999 }, 'retryForMs must be null or an integer from 2000'],
    ];
    for (const [change, message] of cases) {
      const { status, body } = await post('enqueue', { ...JOB, ...change });
      expect([status, body.detail]).toEqual([400, expect.stringContaining(message)]);
    }
    expect([await jobsIn(store), await audit()]).toEqual([0, []]);
    await post('enqueue', { ...JOB, name: 'other', payload: '["12345678901234567890", 0.12345678901234567]' }).expect(
      200,
    );
  });

  it.each([
    ['ROLE_TOO_LOW', { role: 'operator' as const }],
    ['ENQUEUE_OFF', { allowEnqueue: false }],
  ])('responds with %s for %j', async (code, options) => {
    const { post, store } = await start(platform, options);
    expect((await post('enqueue', JOB).expect(403)).body.code).toBe(code);
    expect(await jobsIn(store)).toBe(0);
  });
});
