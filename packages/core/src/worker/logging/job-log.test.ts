import { ResultLostError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import type { JobFacts } from '../worker-events.js';
import { errorEntry, retryLine } from './job-log.js';

const job: JobFacts = {
  id: 'a-1',
  token: '000001.00000001',
  queue: 'mail',
  name: 'send',
  priority: 0,
  attempt: 2,
  maxAttempts: 8,
  enqueuedAtMs: 0,
  leaseMs: 30_000,
};

it("logs the job, the error and the handler's stack frame for a failed attempt", () => {
  const error = new TypeError('email is undefined\nand more');
  error.stack = `TypeError: email is undefined\nand more\n    at Mailer.send (mailer.js:3:7)\n    at work (job-run.js:1:1)`;
  expect(retryLine({ job, durationMs: 2.4, error })).toBe(
    'Job a-1 (mail/send), attempt 2 of 8, failed after 2 ms and will be retried: ' +
      'TypeError: email is undefined, at Mailer.send (mailer.js:3:7)',
  );
});

it("logs an error's codes after its stack", () => {
  const error = Object.assign(new Error('no'), { stack: 'Error: no', code: 'EPIPE' });
  expect(errorEntry('w', { error, during: 'claim' })[1]).toBe('Error: no\nThe error has the code EPIPE.');
});

it('omits the stack frame if the thrown value has no stack', () => {
  expect(retryLine({ job, durationMs: 2, error: 'no luck' })).toMatch(/will be retried: no luck$/);
});

it("logs the cause of a failed fetch and the handler's stack frame", () => {
  const cause = Object.assign(new Error('connect ECONNREFUSED 127.0.0.1:1'), { code: 'ECONNREFUSED' });
  const error = new TypeError('fetch failed', { cause });
  error.stack = [
    'TypeError: fetch failed',
    '    at node:internal/deps/undici/undici:13510:13',
    '    at process.processTicksAndRejections (node:internal/process/task_queues:105:5)',
    '    at async Mailer.send (mailer.js:3:7)',
  ].join('\n');
  expect(retryLine({ job, durationMs: 2, error })).toMatch(
    /: TypeError: fetch failed \(caused by connect ECONNREFUSED 127\.0\.0\.1:1\), at async Mailer\.send \(mailer\.js:3:7\)$/,
  );
});

it("logs an unstored result without Holdfast's own stack", () => {
  const error = new ResultLostError(job.id);
  expect(errorEntry('tester', { error, during: 'result', job })).toEqual([
    `Job a-1 (mail/send), attempt 2 of 8, completed, but its result was not stored: ${error}`,
  ]);
});

it('says what a job has lost if a note or a streamed value is not stored', () => {
  expect(errorEntry('tester', { error: new RangeError('too large'), during: 'note', job })[0]).toBe(
    'Job a-1 (mail/send), attempt 2 of 8, lost some of its progress, log or stream: RangeError: too large',
  );
});

it('keeps the stack of codec errors and of errors unrelated to a result', () => {
  const error = new RangeError('too deep');
  expect(errorEntry('tester', { error, during: 'result', job })[1]).toBe(error.stack);
  expect(errorEntry('tester', { error, during: 'claim' })).toEqual([
    'Worker tester encountered an error during claim: RangeError: too deep',
    error.stack,
  ]);
});
