import type { JobDetail } from '@holdfast/contract';
import { STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { describe, expect, it, vi } from 'vitest';
import { fail, type Script, stepFixture } from '../../test/steps/step-fixture.js';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { Limits, Queue } from '../index.js';
import type { RedactionOptions } from './redaction/redaction.js';
import { Operator } from './start-operator.js';

const BY = { actor: 'ada', role: 'admin' } as const;
const HOUR_MS = 3_600_000;
const REVIEW = { messages: ['yes', 'no'], timeoutMs: 5 * HOUR_MS };

function setUp(script: Script, { codec, ...redaction }: RedactionOptions & { codec?: PayloadCodec } = {}) {
  const fixture = stepFixture(script, { concurrency: 1, ...(codec && { codec }) });
  const { store, clock, queue } = fixture;
  const application = { queues: () => new Map([['work', { queue, settings: { codec } }]]), handledNames: () => [] };
  const operator = new Operator({ store, clock, redaction, application, warn: expect.fail });
  return { ...fixture, operator, jobs: operator.views.jobs, messages: operator.actions.message };
}

describe('showing steps', () => {
  it('says where a retry resumes, which is never at a final failure', async () => {
    const { start, jobs } = setUp(async (step) => {
      await step.run('charge', fail, { maxAttempts: 1 }).catch(() => step.run('refund', fail));
    });
    const { steps } = await jobs.show(await start());
    expect(steps).toEqual({ total: 2, resumes: { position: 'at', step: 'refund' }, finalFailure: 'charge' });
  });

  it('explains a spawn without its daily check, and a later failure as a retry', async () => {
    let runs = 0;
    const { start, jobs, store, advance } = setUp((step): unknown =>
      runs++ === 0 ? step.spawn('pack', [new Queue('parcels', { store }).draft('pack', 1)]) : fail(),
    );
    const id = await start({ maxAttempts: 2 });
    expect((await jobs.show(id)).why).toEqual([{ kind: 'waitsInStep', step: 'pack', stepKind: 'spawn' }]);
    await store.runNow({ ids: [id] }, { actor: 'ada' });
    await advance();
    expect((await jobs.show(id)).why).toMatchObject([{ kind: 'retry' }]);
  });

  it('shows a job whose steps are damaged', async () => {
    const { start, jobs, store } = setUp((step) => step.sleep('rest', HOUR_MS));
    const id = await start();
    await store.commit({ writes: [{ namespace: STEPS_NAMESPACE, key: stepKeys.head(id), value: 'swordfish' }] });
    expect(await jobs.show(id)).toMatchObject({ job: { id }, steps: { isUnreadable: true } });
    await expect(jobs.steps(id, {})).rejects.toThrow('The recorded steps are damaged.');
  });

  it('bounds the values of a page', async () => {
    const { start, jobs } = setUp(async (step) => {
      for (let index = 0; index < 60; index++) await step.run(`part ${index}`, () => 'x'.repeat(60_000));
    });
    const id = await start();
    const page = await jobs.steps(id, {});
    expect([page.total, page.steps.length]).toEqual([60, 50]);
    expect(JSON.stringify(page).length).toBeLessThan(1_100_000);
    const { steps } = await jobs.steps(id, { offset: 59 });
    expect(steps).toMatchObject([{ name: 'part 59', result: { truncated: false } }]);
  });

  it.each([
    ['find', { pin: 'o-7' }, '[redacted]'],
    ['fetch-token', null, '[redacted]'],
    ['find', { pin: 1, order: 'order o-7' }, 'order o-7'],
    ['find', null, 'order o-7'],
  ])('after the step %s with the payload %j, shows a key as %s', async (name, payload, shown) => {
    const { start, jobs } = setUp(async (step) =>
      step.receive('review', { ...REVIEW, key: `order ${await step.run(name, () => 'o-7')}` }),
    );
    const id = await start({}, payload);
    expect((await jobs.steps(id, {})).steps[1]!.mailbox!.key).toBe(shown);
    expect((await jobs.show(id)).waitingStep).toMatchObject({ name: 'review', mailbox: { key: shown } });
  });

  it("redacts a spawned result by its own job's rules, and hides it once that job is gone", async () => {
    const redact = (job: JobDetail) => (job.name === 'child' ? { ...job, result: '"masked"' } : job);
    const { start, jobs, queue, store, advance } = setUp(
      (step, { name }): unknown => (name === 'child' ? 'swordfish' : step.spawn('pack', [queue.draft('child', 1)])),
      { redact },
    );
    const id = await start();
    await advance(10_000);
    const outcome = async () => (await jobs.steps(id, {})).steps[0]!.outcomes![0]!;
    const { jobId, result } = await outcome();
    expect(result).toMatchObject({ text: '"masked"', redacted: true });
    await store.remove({ ids: [jobId] }, { actor: 'ada' });
    expect((await outcome()).result!.text).toBe('"[redacted]"');
  });
});

describe('sending a message', () => {
  it.each([{}, { key: 'o-7' }])("reaches a receive with %j once, through the queue's codec", async (options) => {
    const codec: PayloadCodec = {
      encode: (value) => `!${JSON.stringify(value)}`,
      decode: (text) => JSON.parse(String(text).slice(1)),
    };
    const { start, messages, operator, queue, store, advance } = setUp(
      (step) => step.receive('review', { ...REVIEW, ...options }),
      { codec },
    );
    const id = await start();
    const send = () => messages.send(id, { name: 'yes', payload: '{"by":1}', step: 'review', requestId: 'r' }, BY);
    await store.pause('work', { actor: 'ada' });
    expect([await send(), await send()]).toMatchObject([{ result: 'stored' }, { result: 'duplicate' }]);
    await store.resume('work', { actor: 'ada' });
    await advance(10_000);
    expect((await queue.job(id))!.result).toEqual({ name: 'yes', payload: { by: 1 } });
    await expect(send()).rejects.toMatchObject({ code: 'JOB_STATE' });
    const { entries } = await operator.activity.list(10, undefined);
    expect(entries).toMatchObject([{ act: 'sendMessage', status: 'done', target: { ids: [id], message: 'yes' } }]);
  });

  it.each([
    [{ name: 'yes' }, 'reads a key'],
    [{ name: 'Yes', step: 'review' }, 'accepts "yes", "no", but not "Yes"'],
    [{ name: 'yes', step: 'other' }, 'is not waiting for a message'],
    [{ name: 'yes', step: 'review', payload: '{' }, 'not valid JSON'],
  ])('rejects %j without writing', async (message, problem) => {
    const { start, messages, store } = setUp((step) => step.receive('review', { ...REVIEW, key: 'o-7' }));
    const id = await start();
    const commit = vi.spyOn(store, 'commit');
    await expect(messages.send(id, message, BY)).rejects.toThrow(problem);
    expect(commit).not.toHaveBeenCalled();
  });

  it('does not reveal the key of a full mailbox', async () => {
    const { start, messages, queue } = setUp((step) => step.receive('review', { ...REVIEW, key: 'o-7' }));
    const id = await start();
    for (let sent = 0; sent < 100; sent++) await queue.send({ key: 'o-7' }, 'other');
    await expect(messages.send(id, { name: 'yes', step: 'review' }, BY)).rejects.toThrow('Cannot send to the mailbox,');
  });
});

it.each([false, true])('a sleeping job is no backlog until it is overdue (ordered: %s)', async (ordered) => {
  const { start, store, operator, advance, slowly } = setUp((step, { payload }): unknown =>
    payload === 'busy' ? slowly(9 * HOUR_MS)() : step.sleep('rest', 2 * HOUR_MS),
  );
  const warnings = async () => (await operator.warnings.list()).items.map(({ kind }) => kind);
  await new Limits(store).declare({ queues: { work: { groups: { ordered } } } });
  const id = await start({ group: 'a' });
  await start({ group: 'a' });
  await advance(HOUR_MS);
  expect(await warnings()).toEqual([]);
  await start({ timeoutMs: 10 * HOUR_MS }, 'busy');
  await advance(HOUR_MS / 2);
  expect(await warnings()).toEqual([]);
  await advance(HOUR_MS / 2 + 1000);
  expect([(await store.job(id))!.state, await warnings()]).toEqual(['ready', []]);
  await advance(HOUR_MS);
  expect(await warnings()).toEqual(['oldBacklog']);
});
