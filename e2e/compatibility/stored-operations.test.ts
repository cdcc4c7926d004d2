import { hash, randomUUID } from 'node:crypto';
import { type JobStore, UnrecoverableError } from '@holdfast/contract';
import {
  defaultCodec,
  type PayloadCodec,
  Queue,
  richCodec,
  type StartWorkerOptions,
  type Step,
  startWorker,
} from '@holdfast/core';
import { publishRules } from '@holdfast/core/internal';
import { Operator } from '@holdfast/core/internal/operator';
import { startGateway } from '@holdfast/gateway/internal';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { AGES, type Age, type ExpectedWork, recorded, TYPED } from './expected-data.js';
import type { RestoredStore } from './restored-store.js';
import { type Source, sourcesWith } from './sources.js';

const WAIT_MS = 30_000;
const HOUR_MS = 3_600_000;
const ADMIN = { actor: 'test', role: 'admin' } as const;
const GO = { messages: ['go'], timeoutMs: WAIT_MS };

/** The codec of the `locked` queues. Like a cipher, it never writes the same output twice. */
const SEALING_CODEC: PayloadCodec = {
  id: 'key-1',
  encode: (value, path) =>
    JSON.stringify({ nonce: randomUUID(), sealed: Buffer.from(defaultCodec.encode(value, path)).toString('base64') }),
  decode: (payload) => defaultCodec.decode(Buffer.from(JSON.parse(payload as string).sealed, 'base64').toString()),
};

let copy: RestoredStore;
let expected: ExpectedWork;
let store: JobStore;
let operator: Operator;

describe.each(await sourcesWith('durable'))('the $name', (source) => {
  shareStore(source);
  describe('history, deaths and SQS queues', () => testOperations());
  if (source.release.has('rules')) describe('alerts, marks, replays and queue rules', () => testRules());
  if (source.release.has('work')) describe('codec ids, retries and idempotency keys', () => testWork(source));
});

function testOperations(): void {
  it.each(AGES)('%s: shows the history, incidents, alerts and audit trail', async (age) => {
    for (const [label, actual] of Object.entries(await readOperations(age))) {
      const shown = expected[`${age}Operations`][label];
      expect(recorded(actual, shown), label).toEqual(shown);
    }
  });

  it.each(AGES)('%s: returns SQS attributes and messages as they were sent', async (age) => {
    const sqs = await serveSqs();
    const all = { AttributeNames: ['All'] };
    for (const [name, messages] of Object.entries(expected.durable[age].messages)) {
      const queue = `${age}-${name}`;
      const Attributes = expected[`${age}Operations`][`attributes ${name}`];
      expect(await sqs('GetQueueAttributes', queue, all)).toMatchObject({ Attributes });
      for (const message of messages) {
        const { Messages } = await sqs('ReceiveMessage', queue, { ...all, MessageAttributeNames: ['All'] });
        expect(Messages).toMatchObject([message]);
        await sqs('DeleteMessage', queue, { ReceiptHandle: Messages[0].ReceiptHandle });
      }
    }
  });

  it.each(AGES)('%s: reports a death by lease expiry once', async (age) => {
    const { id, name, class: errorClass } = expected.durable[age].death;
    expect(await reportedDeaths(`${age}-deaths`)).toMatchObject([
      { job: { id, name }, error: { name: errorClass }, outsideHandler: true },
    ]);
  });
}

function testRules(): void {
  it('delivers the pending alert message, and keeps the firing alerts and the silence', async () => {
    const { undelivered, firing, critical, silence } = expected.alerts;
    const deliver = vi.fn();
    const monitor = operator.alerts.monitor({ label: 'Holdfast', clock: copy.clock, deliver });
    await vi.waitFor(() => expect(deliver).toHaveBeenCalled(), WAIT_MS).finally(() => monitor.stop());
    expect(recorded(deliver.mock.calls[0]![2], undelivered)).toEqual(undelivered);

    const { alerts, silences } = await operator.alerts.list({ limit: 1000 });
    for (const alert of critical ? [firing, critical] : [firing]) {
      const withKey = alerts.filter(({ key }) => key === alert.key);
      expect(recorded(withKey, [alert])).toEqual([alert]);
    }
    expect(silences).toContainEqual(silence);
  });

  it.each(AGES)('%s: resolves dedupe conflicts by the marks of the jobs', async (age) => {
    const enqueue = (key: string, onConflict: 'debounce' | 'runOnceMore') =>
      new Queue(`${age}-marked`, { store }).enqueue('again', null, { dedupe: { key, onConflict } });
    const follower = { outcome: 'created', state: 'scheduled' };
    expect(await enqueue('working', 'debounce')).toMatchObject(follower);
    expect(await enqueue('waiting', 'runOnceMore')).toMatchObject(follower);
    const id = expected.rules[age].jobs.replaceable;
    expect(await enqueue('replaceable', 'debounce')).toMatchObject({ outcome: 'replaced', id });
  });

  it.each(AGES)('%s: starts a marked job before an earlier one of its ordered group', async (age) => {
    const { overtaken, overtaking } = expected.rules[age].jobs;
    await store.runNow({ ids: [overtaken!, overtaking!] }, ADMIN);
    const request = { queues: [`${age}-marked`], names: ['overtaken', 'overtaking'], worker: 'upgraded' };
    for (const id of [overtaking, overtaken]) {
      const jobs = await store.claim({ ...request, limit: 2, leaseMs: HOUR_MS, waitMs: WAIT_MS });
      expect(jobs).toMatchObject([{ id }]);
      await store.ack(jobs);
    }
  });

  it.each(AGES)('%s: finds a job by the error of its step', async (age) => {
    const { rows } = await operator.views.jobs.list({ queue: `${age}-replay`, errorText: 'overloaded' });
    expect(rows).toMatchObject([{ id: expected.rules[age].jobs.failing }]);
  });

  it.each(AGES)('%s: replays races and caught errors, and runs only the remaining steps', async (age) => {
    const { race, pinned, final, failing, nested, served } = expected.rules[age].jobs;
    const queue = new Queue(`${age}-replay`, { store });
    for (const id of [race, final]) await queue.send(id!, 'go');
    await store.runNow({ ids: [pinned!] }, ADMIN);
    await operator.actions.job.retryFrom(nested!, { step: 'inner' }, ADMIN);
    const ran: string[] = [];
    const errors = vi.fn();
    work(queue.name, ({ name }, { step }) => replay(name, step, ran)).on('error', errors);

    const signal = AbortSignal.timeout(WAIT_MS);
    const results = await Promise.all(
      [race, pinned, final, failing, nested].map((id) => queue.waitFor(id!, { signal })),
    );
    const declined = { code: 'card', status: 402 };
    expect(results).toEqual(['fast', declined, declined, { code: 'STEP_FAILED' }, 'inner']);
    expect(ran.sort()).toEqual(['failing call', 'nested inner', 'nested outer', 'pinned ship']);
    // The stored backoff has no delay. Only a worker that knows its name waits.
    await vi.waitFor(async () => {
      const { attempts, runAtMs, updatedAtMs } = (await store.job(served!))!;
      expect(runAtMs - updatedAtMs).toBe(1000 * 2 ** (attempts - 1));
    }, WAIT_MS);
    expect(errors).not.toHaveBeenCalled();
  });

  it.each(AGES)('%s: applies the stored queue rules in a gateway that has no registrations', async (age) => {
    const sqs = await serveSqs();
    const message = { MessageBody: '{"order":7}' };
    const { MessageId } = await sqs('SendMessage', `${age}-rich`, message);
    const payload = richCodec.encode({ order: 7 }, 'payload');
    expect(await store.job(MessageId)).toMatchObject({ payload, priority: 4, maxAttempts: 9, timeoutMs: 70_000 });
    await expect(sqs('SendMessage', `${age}-sealed`, message)).rejects.toThrow('custom codec');
    expect((await store.browse({ queue: `${age}-sealed` }, { limit: 1 })).rows).toEqual([]);
  });

  it.each(AGES)('%s: keeps an extended SQS hold, and completes jobs by their receipt handles', async (age) => {
    const { jobs, handles } = expected.rules[age];
    const states = () => store.jobStates?.([jobs.held!, jobs.returned!]);
    expect(await states()).toEqual(['leased', 'ready']);
    const sqs = await serveSqs();
    for (const ReceiptHandle of Object.values(handles)) await sqs('DeleteMessage', `${age}-held`, { ReceiptHandle });
    expect(await states()).toEqual(['completed', 'completed']);
  });

  it.each(AGES)('%s: reports the death of a deleted job once, with its payload', async (age) => {
    const id = expected.rules[age].jobs.lost!;
    expect(await store.job(id)).toBeUndefined();
    expect(await reportedDeaths(`${age}-unkept`)).toMatchObject([{ job: { id, payload: TYPED } }]);
  });
}

function testWork({ unavailable }: Source): void {
  // The recorded bulk retries handle one job per second, so they run during the other tests.
  beforeAll(async () => {
    if (unavailable !== undefined) return;
    for (const age of AGES) {
      const { operation } = expected.work[age];
      // A release may have retried a job before it noticed the pause.
      const done = expected.queues.find(({ name }) => name === `${age}-bulk`)!.counts.ready;
      expect(await operator.bulkOperations.get(operation)).toMatchObject({ status: 'paused', done });
      await operator.actions.bulk.requestState(operation, 'run', ADMIN);
    }
    return () => operator.bulkRunner.stop();
  });

  it('shows the step failures that completed jobs caught in the Overview', async () => {
    const { items } = await operator.warnings.list();
    for (const age of AGES) {
      expect(items.filter(({ queue }) => queue === `${age}-failing`)).toMatchObject([
        { kind: 'failingSteps', severity: 'critical', text: expect.stringContaining('12 of the last 12') },
      ]);
    }
    // The recorded alert would clear after a while if no item had its key.
    expect(items.map(({ id }) => id)).toContain(expected.alerts.critical!.key);
  });

  it.each(AGES)('%s: without the codecs, accepts JSON only once a worker allows it', async (age) => {
    const enqueue = (queue: string) => queueOf(age, queue).enqueue('plain', { order: 7 });
    for (const [queue, id] of Object.entries({ locked: 'key-1', twin: 'key-1', other: 'key-2' })) {
      await expect(enqueue(queue), queue).rejects.toThrow(new RegExp(`custom codec .${id}`));
    }
    // This codec was recorded as one that reads JSON, which an encrypting codec may do as well.
    await expect(enqueue('lenient')).rejects.toThrow('custom codec');
    await publishRules(store, `${age}-lenient`, { codec: { ...SEALING_CODEC, allowPlainJson: true } });
    expect(await store.job((await enqueue('lenient')).id)).toMatchObject({ payload: '{"order":7}' });
  });

  it.each(AGES)('%s: without the codecs, moves a job only to a queue with the same codec id', async (age) => {
    const id = expected.work[age].jobs.locked!;
    const { payload } = (await store.job(id))!;
    await expect(queueOf(age, 'locked').transfer([id], `${age}-other`)).rejects.toThrow('different codecs');
    await queueOf(age, 'locked').transfer([id], `${age}-twin`);
    expect(await store.job(id)).toMatchObject({ queue: `${age}-twin`, payload });
  });

  // This gives the process the codec, so it follows the tests that must not have it.
  it.each(AGES)('%s: recognizes a repeated request with another ciphertext and other defaults', async (age) => {
    const queue = new Queue(`${age}-locked`, { store, codec: SEALING_CODEC, defaults: { maxAttempts: 2 } });
    const repeat = (payload: unknown) => queue.enqueue('locked', payload, { requestId: `${age}-locked` });
    expect(await repeat(TYPED)).toMatchObject({ id: expected.work[age].jobs.locked });
    await expect(repeat('different')).rejects.toMatchObject({ code: 'REQUEST_MISMATCH' });
  });

  it.each(AGES)('%s: applies the defaults of a producer that has ended', async (age) => {
    const { id } = await queueOf(age, 'offered').enqueue('send', null);
    expect(await store.job(id)).toMatchObject({ priority: 4, maxAttempts: 9, timeoutMs: 70_000 });
  });

  it.each(AGES)('%s: replays the error of a step that once timed out with outcomeUnknown', async (age) => {
    const id = expected.work[age].jobs.unknown!;
    await queueOf(age, 'work').send(id, 'go');
    workOn(age, 'work', 'unknown', async (step) => {
      const caught = await step
        .run('ship', () => 'repeated')
        .catch(({ outcomeUnknown, cause }) => ({ outcomeUnknown, cause: cause.message }));
      await step.receive('wait', GO);
      return caught;
    });
    expect(await resultOf(age, id)).toEqual({ outcomeUnknown: true, cause: 'no route' });
  });

  it.each(AGES)('%s: debounces behind a retried job that has completed a step', async (age) => {
    const id = expected.work[age].jobs.halfDone!;
    const queue = queueOf(age, 'work');
    await queue.redrive([id]);
    const follower = await queue.enqueue('halfDone', 1, { dedupe: { key: 'half', onConflict: 'debounce' } });
    expect(follower).toMatchObject({ outcome: 'created', state: 'scheduled' });
    expect(await queue.job(id)).toMatchObject({ state: 'ready', payload: 0 });
  });

  it.each(AGES)('%s: retries the dead children with their parent, and keeps their keys', async (age) => {
    const { jobs, keys } = expected.work[age];
    await queueOf(age, 'work').redrive([jobs.delivery!]);
    workOn(age, 'parcels', 'parcel', (step) => step.run('ship', ({ key }) => key));
    workOn(age, 'work', 'delivery', (step) => spawnThree(step, queueOf(age, 'parcels'), 'parcel'));
    expect(await resultOf(age, jobs.delivery!)).toEqual(keys['parcel ship']);
    expect(await queueOf(age, 'parcels').counts()).toMatchObject({ completed: 3, dead: 0 });
  });

  it.each(AGES)('%s: gives the children of a repeated spawn the keys of those that never ran', async (age) => {
    const id = expected.work[age].jobs.unstarted!;
    const [spawn] = (await queueOf(age, 'work').steps(id))!;
    const keys = await releasedKeys(spawn!.flowId!, 'post');
    // Only a dead job can be retried from a step, and this one dies once its children are cancelled.
    const { rows } = await store.browse({ queue: `${age}-letters` }, { limit: 3 });
    await queueOf(age, 'letters').cancel(rows.map((row) => row.id));
    workOn(age, 'work', 'unstarted', (step) => spawnThree(step, queueOf(age, 'letters'), 'letter'));
    await expect(resultOf(age, id)).rejects.toThrow('A child is cancelled.');

    await operator.actions.job.retryFrom(id, { step: 'children' }, ADMIN);
    workOn(age, 'letters', 'letter', (step) => step.run('post', ({ key }) => key));
    expect(await resultOf(age, id)).toEqual(keys);
    expect(await queueOf(age, 'letters').counts()).toMatchObject({ completed: 3, cancelled: 3 });
  });

  it.each(AGES)('%s: gives a waiting backfill and a new one the key of the completed tick', async (age) => {
    const { tickAtMs, keys } = expected.work[age];
    const queue = queueOf(age, 'work');
    const used: string[] = [];
    workOn(age, 'work', 'tick', (step) => step.run('send', ({ key }) => used.push(key)));
    await vi.waitFor(() => expect(used).toEqual(keys['tick send']), WAIT_MS);
    await queue.backfill('tick', tickAtMs, tickAtMs + 1);
    await vi.waitFor(() => expect(used).toEqual([...keys['tick send'], ...keys['tick send']]), WAIT_MS);
  });

  it.each(AGES)('%s: finishes the paused bulk retry, and leaves the unneeded child dead', async (age) => {
    const { jobs, operation } = expected.work[age];
    await expect
      .poll(() => operator.bulkOperations.get(operation), { timeout: WAIT_MS })
      .toMatchObject({ status: 'done', done: 4 });
    const retried = [jobs.plain1!, jobs.plain2!, jobs.plain3!, jobs.plain4!];
    expect(await store.jobStates?.(retried)).toEqual(retried.map(() => 'ready'));
    const { rows } = await store.browse({ queue: `${age}-bulk`, name: 'unneeded' }, { limit: 2 });
    expect(rows).toMatchObject([{ state: 'dead' }]);
  });
}

/** Opens one copy for the tests of a suite. Those that only read come before those that change the same jobs. */
function shareStore({ unavailable, restore }: Source): void {
  beforeEach(({ skip }) => skip(unavailable !== undefined, unavailable));

  beforeAll(async () => {
    if (unavailable !== undefined) return;
    copy = await restore();
    expected = copy.expected as ExpectedWork;
    store = await copy.open();
    operator = new Operator({ store, clock: copy.clock, warn: expect.unreachable });
    return () => store.close().finally(copy.remove);
  });
}

/** What the admin API shows, by the labels of `oldOperations` and `newOperations`. */
async function readOperations(age: Age): Promise<Record<string, unknown>> {
  const { fromMs, toMs, alertKey } = expected.durable[age];
  const history = (earlierMs: number) =>
    operator.views.history.series({ queue: `${age}-history`, fromMs: fromMs - earlierMs, toMs });
  const { events } = await operator.events.list({ fromMs, toMs, kind: ['started', 'stopped', 'leaseExpired'] });
  const { alerts, silences } = await operator.alerts.list({ limit: 1000 });
  const { entries } = await operator.activity.list(50, undefined);
  return {
    'history by the minute': await history(0),
    'history by the hour': await history(240 * HOUR_MS),
    incidents: events,
    alerts: alerts.filter(({ key }) => key === alertKey),
    silences: silences.filter(({ key }) => key === alertKey),
    'audit entries': entries.filter(({ target }) => target.alert === alertKey),
  };
}

/** The handler of the `replay` queues. It adds each step whose callback runs to `ran`. */
async function replay(job: string, step: Step, ran: string[]): Promise<unknown> {
  const run = (name: string, callback: () => unknown = () => name, options = {}) =>
    step.run(
      name,
      () => {
        ran.push(`${job} ${name}`);
        return callback();
      },
      options,
    );
  const describeError = ({ code, response }) => ({ code, status: response?.status });
  const fail = () => Promise.reject(new RangeError('overloaded'));
  switch (job) {
    case 'race': {
      const winner = await Promise.race([run('slow'), run('fast')]);
      await step.receive('wait', GO);
      return winner;
    }
    case 'pinned': {
      const error = await run('primary').catch(describeError);
      await run('fallback');
      await run('ship');
      return error;
    }
    case 'final': {
      const error = await run('primary').catch(describeError);
      await step.receive('wait', GO);
      return error;
    }
    case 'failing':
      return run('call', fail, { maxAttempts: 2 }).catch(describeError);
    case 'nested':
      await run('first');
      return run('outer', () => run('kept').then(() => run('inner')));
    default:
      return fail();
  }
}

function work(queue: string, handler: StartWorkerOptions['handler']) {
  const worker = startWorker({ store, clock: copy.clock, queue, handler, scheduler: false });
  onTestFinished(() => worker.close());
  return worker;
}

function queueOf(age: Age, name: string): Queue {
  return new Queue(`${age}-${name}`, { store });
}

/** Starts a worker that leaves the jobs with other names to their own tests. */
function workOn(age: Age, queue: string, name: string, handle: (step: Step) => Promise<unknown>): void {
  const handlers = { [name]: (_, { step }) => handle(step) };
  const worker = startWorker({
    store,
    clock: copy.clock,
    queue: `${age}-${queue}`,
    handlers,
    scheduler: false,
  });
  onTestFinished(() => worker.close());
}

function resultOf(age: Age, id: string): Promise<unknown> {
  return queueOf(age, 'work').waitFor(id, { signal: AbortSignal.timeout(WAIT_MS) });
}

/** Spawns the children that the recorded parents spawned. @returns their sorted results */
async function spawnThree(step: Step, queue: Queue, name: string): Promise<unknown[]> {
  const drafts = [TYPED, TYPED, 2].map((payload) => queue.draft(name, payload));
  const outcomes = await step.spawn('children', drafts);
  for (const { state } of outcomes) if (state !== 'completed') throw new UnrecoverableError(`A child is ${state}.`);
  return outcomes.map(({ result }) => result).sort();
}

/** The sorted keys that the release would give a step of these children, from the work ids that it stored. */
async function releasedKeys(flowId: string, step: string): Promise<string[]> {
  const { entries } = await store.entries!({ namespace: 'holdfast.flows', keys: [`p/${flowId}/m0`] });
  const workIds: string[] = JSON.parse(entries[0]!.value).map((member: unknown[]) => member.at(-1));
  return workIds.map((workId) => hash('sha256', JSON.stringify([workId, step])).slice(0, 32)).sort();
}

/** The `dead` events that a worker emits until the store has no death of the queue left to report. */
async function reportedDeaths(queue: string): Promise<object[]> {
  const deaths: object[] = [];
  const worker = work(queue, () => {});
  worker.on('dead', (event) => void deaths.push(event));
  const unreported = { namespace: 'holdfast.deaths', prefix: `${queue.length}:${queue}/`, limit: 1 };
  await vi.waitFor(async () => {
    expect(deaths).not.toEqual([]);
    expect(await store.entries?.(unreported)).toMatchObject({ entries: [] });
  }, WAIT_MS);
  await worker.close();
  return deaths;
}

/** Starts a gateway, and returns a function that calls an SQS action on a queue. */
async function serveSqs() {
  const host = { store, clock: copy.clock, scheduler: false };
  const { addresses, close } = await startGateway({ queues: '*', sqs: { port: 0 } }, host);
  onTestFinished(close);
  return async (action: string, queue: string, fields: object) => {
    const response = await fetch(addresses.sqs!, {
      method: 'POST',
      headers: { 'x-amz-target': `AmazonSQS.${action}` },
      body: JSON.stringify({ QueueUrl: `${addresses.sqs}/000000000000/${queue}`, ...fields }),
    });
    if (!response.ok) throw new Error(`${action} failed: ${await response.text()}`);
    return response.json();
  };
}
