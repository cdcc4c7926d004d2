import { Writable } from 'node:stream';
import { expect, it } from 'vitest';
import { run } from '../src/run.js';
import { Sink } from './harness/cli.js';

/** A stream to a file on a full disk. */
class FullDisk extends Writable {
  override _write(_chunk: Buffer, _encoding: BufferEncoding, done: (error?: Error) => void): void {
    done(Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC' }));
  }
}

const environment = { env: {}, now: () => 0, monotonicMs: () => 0, stopped: async () => {} };

it('reports a full stdout on stderr, and not as log damage', async () => {
  const stderr = new Sink();
  expect(await run(['--help'], { ...environment, stdout: new FullDisk(), stderr })).toBe(3);
  expect(stderr.text).toMatch(/^holdfast: ENOSPC: no space left on device, write\nFree some disk space/);
});

it('keeps the exit code when stderr is also unwritable', async () => {
  expect(await run(['verify'], { ...environment, stdout: new FullDisk(), stderr: new FullDisk() })).toBe(2);
  expect(await run(['--help'], { ...environment, stdout: new FullDisk(), stderr: new FullDisk() })).toBe(3);
});
