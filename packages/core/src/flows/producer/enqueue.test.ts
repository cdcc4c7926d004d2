import { expect, it, vi } from 'vitest';
import { FlowFixture, numbered } from '../../../test/flows/flow-fixture.js';
import { Queue } from '../../producer/queue.js';
import type { JobDraft } from './draft.js';

type Draft = (options?: object) => JobDraft;

const hundred = Object.keys(numbered(101, () => null));
const INVALID: [string | RegExp, (draft: Draft) => Record<string, JobDraft>][] = [
  ['"a" waits for "a"', (draft) => ({ a: draft({ after: ['a'] }) })],
  [
    'cycle: "b" waits for "c", which waits for "b"',
    (draft) => ({ a: draft({ after: ['b'] }), b: draft({ after: ['c'] }), c: draft({ after: ['b'] }) }),
  ],
  ['through 10000 jobs', (draft) => numbered(10_000, (index) => draft({ after: [`job-${(index + 1) % 10_000}`] }))],
  ['"a" waits for "toString", but', (draft) => ({ a: draft({ after: ['toString'] }) })],
  [/jobs in the flow must be .* received 0/, () => ({})],
  [/jobs in the flow must be .* received 10001/, (draft) => numbered(10_001, () => draft())],
  [/dependencies in the flow must be .* received 101000/, (draft) => numbered(1000, () => draft({ after: hundred }))],
  [/a\.after must be an array.* received 'b'/, (draft) => ({ a: draft({ after: 'b' }), b: draft() })],
  ['Write after: ["fetch"]', (draft) => ({ a: draft({ after: [draft()] }) })],
  [/a\.ifFailed must be .* received 'skip'/, (draft) => ({ a: draft({ ifFailed: 'skip' }) })],
  ['dedupe is not allowed', (draft) => ({ a: draft({ dedupe: { key: 'k' } }) })],
  ['option requestId is unknown', (draft) => ({ a: draft({ requestId: 'r' }) })],
  ['headers, group, cost, after, ifFailed.', (draft) => ({ a: draft({ afer: [] }) })],
  ['the result of queue.draft()', () => ({ a: { name: 'a' } as JobDraft })],
  ['uses another store', () => ({ a: new FlowFixture().queue.draft('a', null) })],
];

it.each(INVALID)('rejects a flow before encoding it: %s', async (message, drafts) => {
  const { store, flows } = new FlowFixture();
  const encode = vi.fn();
  const queue = new Queue('work', { store, codec: { encode, decode: vi.fn() } });
  await expect(flows.enqueue(drafts((options) => queue.draft('job', null, options)))).rejects.toThrow(message);
  expect(encode).not.toHaveBeenCalled();
  expect(await store.queues()).toEqual([]);
});

it('names the job whose payload is invalid', async () => {
  const { queue, flows } = new FlowFixture();
  await expect(flows.enqueue({ resize: queue.draft('a', { width: Number.NaN }) })).rejects.toThrow(
    'resize.payload.width',
  );
});

it.each([{ afer: [] }, { priority: -1 }])('names the job that has the invalid options %o', async (options) => {
  const { queue, flows } = new FlowFixture();
  const drafts = numbered(250, (index) => queue.draft('a', null, index === 234 ? (options as object) : {}));
  for (const call of [{}, { requestId: 'r' }]) {
    await expect(flows.enqueue(drafts, call)).rejects.toMatchObject({
      code: 'INVALID_JOB',
      index: 234,
      message: expect.stringContaining('The job "job-234" is invalid'),
    });
  }
});

it('returns the same flow for a repeated request, and rejects a different one', async () => {
  const f = new FlowFixture();
  const [one, other] = await Promise.all([1, 2].map(() => f.flows.enqueue(f.diamond(), { requestId: 'r' })));
  expect(other).toEqual(one);
  expect(await f.queue.counts()).toMatchObject({ ready: 1, scheduled: 3 });
  await expect(f.flows.enqueue(f.diamond('run'), { requestId: 'r' })).rejects.toMatchObject({
    code: 'REQUEST_MISMATCH',
  });
});
