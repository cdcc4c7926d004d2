import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { RedactedJobs } from './redacted-jobs.js';
import { Redaction } from './redaction.js';

it('shows the sampled error of a job that has failed differently since', async () => {
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
  const [job] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 1000, worker: 'w' });
  const { id: jobId, token } = job!;
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ id: jobId, token, error: { class: 'Error', message: 'later' }, then: 'dead' }]);
  const sampled = { jobId, jobName: 'send', atMs: 1, dead: 0, retrying: 9, errorClass: 'Error', message: 'pin=1234' };
  const jobs = new RedactedJobs(store, new Redaction({ redact: (job) => job }));
  expect(await jobs.recentErrors([sampled])).toEqual([{ ...sampled, message: 'pin=[redacted]' }]);
});
