import { execFile, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { scratchDirectory } from './scratch-directory.js';

const PROGRAM = fileURLToPath(new URL('children/work-on-slow-disk.mjs', import.meta.url));
/** To start a segment takes several syncs on the engine's own thread: together more than the lease of the program, a second. */
const SYNC_MS = 400;
const SLOW_SYNCS = [
  ...['-f', '--seccomp-bpf', '-o', '/dev/null', '-e', 'trace=fsync,fdatasync'],
  ...['-e', `inject=fsync,fdatasync:delay_enter=${SYNC_MS * 1000}`],
];

it('loses no lease and fails no call while syncs hold the engine up', { timeout: 120_000 }, async (test) => {
  test.skip(spawnSync('strace', [...SLOW_SYNCS, 'true']).status !== 0, 'strace is absent, or may not trace here');
  const command = [...SLOW_SYNCS, process.execPath, PROGRAM, scratchDirectory()];
  const { stdout } = await promisify(execFile)('strace', command, { signal: test.signal });
  expect(JSON.parse(stdout)).toEqual({
    starts: 1,
    result: 'sent',
    reopened: 0,
    slowestMs: expect.toSatisfy((ms: number) => ms > 1000),
  });
});
