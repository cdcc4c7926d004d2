import { execFile, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { scratchDirectory } from './scratch-directory.js';

const PROGRAM = fileURLToPath(new URL('children/work-on-slow-disk.mjs', import.meta.url));
/** A rotation runs several syncs on the engine thread. At this latency, they exceed the program's one-second lease. */
const SYNC_MS = 400;
const SLOW_SYNCS = [
  ...['-f', '--seccomp-bpf', '-o', '/dev/null', '-e', 'trace=fsync,fdatasync'],
  ...['-e', `inject=fsync,fdatasync:delay_enter=${SYNC_MS * 1000}`],
];

it('loses no lease and fails no call while slow syncs block the engine', { timeout: 120_000 }, async (test) => {
  test.skip(spawnSync('strace', [...SLOW_SYNCS, 'true']).status !== 0, 'strace is not installed or not permitted');
  const command = [...SLOW_SYNCS, process.execPath, PROGRAM, scratchDirectory()];
  const { stdout } = await promisify(execFile)('strace', command, { signal: test.signal });
  expect(JSON.parse(stdout)).toEqual({
    starts: 1,
    result: 'sent',
    reopened: 0,
    slowestMs: expect.toSatisfy((ms: number) => ms > 1000),
  });
});
