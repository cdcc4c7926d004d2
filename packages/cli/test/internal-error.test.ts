import { Writable } from 'node:stream';
import { expect, it } from 'vitest';
import { run } from '../src/run.js';
import { Sink } from './harness/cli.js';

it('prints an unexpected error with its stack and without passwords, and does not report log damage', async () => {
  const stderr = new Sink();
  const stdout = new Writable({
    write: (_chunk, _encoding, done) => done(new TypeError('no reader of postgres://app:secret@db/app')),
  });
  const environment = { env: {}, now: () => 0, monotonicMs: () => 0, stopped: async () => {} };
  expect(await run(['--help'], { ...environment, stdout, stderr })).toBe(70);
  expect(stderr.text).toMatch(/^holdfast: internal error\.\nTypeError: no reader of .*\n {4}at /);
  expect(stderr.text).toContain('This is a bug in Holdfast and does not mean that the log is damaged.');
  expect(stderr.text).not.toContain('secret');
});
