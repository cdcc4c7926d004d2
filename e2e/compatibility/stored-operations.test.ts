import type { JobStore } from '@holdfast/contract';
import { Queue, richCodec, type StartWorkerOptions, type Step, startWorker } from '@holdfast/core';
import { Operator } from '@holdfast/core/internal/operator';
import { startGateway } from '@holdfast/gateway/internal';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { AGES, type Age, type ExpectedRules, recorded, TYPED } from './expected-data.js';
import type { RestoredStore } from './restored-store.js';
import { type Source, sourcesWith } from './sources.js';

const WAIT_MS = 30_000;
const HOUR_MS = 3_600_000;
const ADMIN = { actor: 'test', role: 'admin' } as const;
const GO = { messages: ['go'], timeoutMs: WAIT_MS };

let copy: RestoredStore;
let expected: ExpectedRules;
let store: JobStore;
let operator: Operator;

describe.each(await sourcesWith('durable'))('history, deaths and SQS queues in the $name', (source) => {
  shareStore(source);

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
});

describe.each(await sourcesWith('rules'))('alerts, marks, replays and queue rules in the $name', (source) => {
  shareStore(source);

  it('delivers the pending alert message, and keeps the firing alert and the silence', async () => {
    const { undelivered, firing, silence } = expected.alerts;
    const deliver = vi.fn();
    const monitor = operator.alerts.monitor({ label: 'Holdfast', clock: copy.clock, deliver });
    await vi.waitFor(() => expect(deliver).toHaveBeenCalled(), WAIT_MS).finally(() => monitor.stop());
    expect(recorded(deliver.mock.calls[0]![2], undelivered)).toEqual(undelivered);

    const { alerts, silences } = await operator.alerts.list({ limit: 1000 });
    expect(
      recorded(
        alerts.filter(({ key }) => key === firing.key),
        [firing],
      ),
    ).toEqual([firing]);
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
});

/** Opens one copy for the tests of a suite. Those that only read come before those that change the same jobs. */
function shareStore({ unavailable, restore }: Source): void {
  beforeEach(({ skip }) => skip(unavailable !== undefined, unavailable));

  beforeAll(async () => {
    if (unavailable !== undefined) return;
    copy = await restore();
    expected = copy.expected as ExpectedRules;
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
