import { UnrecoverableError } from '@holdfast/contract';
import { openLogStore, Queue, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { holdfast, scratchDirectory } from './harness/cli.js';

async function setUp(options = {}) {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  onTestFinished(() => store.close());
  const queue = new Queue('reports', { store, defaults: { maxAttempts: 3 } });
  const { id } = await queue.enqueue('export', null, options);
  const claim = async () => {
    const [{ token }] = await store.claim({ queues: ['reports'], limit: 1, leaseMs: 60_000, worker: 'w' });
    return { id, token };
  };
  const show = async (...flags: string[]) => (await holdfast(['show-job', directory, id, ...flags])).out;
  return { store, queue, id, claim, show };
}

it("does not take a line of a cause's stack for the limit that ended the job", async () => {
  const { store, queue, id, show } = await setUp();
  const line = 'not retried, because its time for retries would have been exceeded (retryForMs)';
  const cause = Object.assign(new Error('503'), { stack: `Error: 503\n    at render (render.js:1:1)\n${line}` });
  const handler = () => Promise.reject(new UnrecoverableError('The export failed', { cause }));
  const worker = startWorker({ store, queue: 'reports', handler });
  await expect.poll(async () => (await queue.job(id)).state).toBe('dead');
  await worker.close();

  const { job } = JSON.parse(await show('--json'));
  const { stack, endedBy } = job.attemptLog[0].error;
  expect([job.retryLimit, endedBy, stack.split('\n').at(-1)]).toEqual([undefined, 'unrecoverable', line]);
  expect(await show()).toContain('Why         It was not retried, because its error is unrecoverable.\n');
});

it("shows an error's details", async () => {
  const { store, claim, show } = await setUp();
  const details = { steps: ['ship', 'label'], status: 503, code: 'busy', chunkSize: 4, failingSinceMs: 1000 };
  const error = { class: 'Error', message: 'no', origin: 'handler', ...details };
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ ...(await claim()), error, then: 'backoff' }]);
  const out = await show();
  expect(out).toContain(`
Details of the last error:
  It failed in the step "label", inside "ship".
  The error has the status 503 and the code busy.
  The whole chunk of 4 jobs failed with this error, so another job may have caused it.
  Failing since 1970-01-01T00:00:01Z.
`);
  expect(out).toContain('Error: no (status 503, code busy) (step "ship", step "label")\n');
  expect(JSON.parse(await show('--json')).job.attemptLog).toMatchObject([{ error, chunkSize: 4 }]);
});

it('says where the options were set, and warns of a last chance', async () => {
  const { store, claim, show } = await setUp({ timeoutMs: 5000 });
  await store.note([{ ...(await claim()), runMeta: { lastChanceAttempt: 1 } }]);
  const out = await show();
  expect(out).toContain('Warning     If a crash interrupts this attempt too, the job is dead (maxCrashes).\n');
  expect(out).toContain(`
Options     maxAttempts 3, from the queue's defaults
            timeoutMs 5000, set for this job
`);
  expect(await show('--json')).not.toMatch(/"(meta|runMeta|levels)"/);
});

it('says who cancelled a job, and why', async () => {
  const { queue, id, show } = await setUp();
  await queue.cancel([id], { actor: 'olga', reason: 'Sent twice' });
  expect(await show()).toContain('Why         It was cancelled by olga: Sent twice\n');
});

it('says that a job has expired', async () => {
  const { queue, id, show } = await setUp({ expiresInMs: 100 });
  await expect.poll(async () => (await queue.job(id)).state).toBe('cancelled');
  expect(await show()).toContain('Why         It expired before it started.\n');
});
