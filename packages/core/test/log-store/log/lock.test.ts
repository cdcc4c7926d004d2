import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { StoreLockedError } from '@holdfast/contract';
import { afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import { NodeFileSystem } from '../../../src/log-store/log/node-file-system.js';
import { SegmentedLog } from '../../../src/log-store/log/segmented-log.js';
import { systemClock } from '../../../src/runtime/system-clock.js';
import { systemRandom } from '../../../src/runtime/system-random.js';

let directory: string;
const children: ChildProcess[] = [];

beforeAll(() => {
  const built = fileURLToPath(new URL('../../../dist/log-store/internal.js', import.meta.url));
  if (!existsSync(built)) throw new Error('These tests spawn processes that import dist. Build the package first.');
});

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'holdfast-lock-'));
});

afterEach(() => {
  for (const child of children.splice(0)) child.kill('SIGKILL');
  rmSync(directory, { recursive: true });
});

/** Starts a process that has the log open. */
async function startHolder(mode: 'hold' | 'end'): Promise<ChildProcess> {
  const script = fileURLToPath(new URL('./lock-holder.mjs', import.meta.url));
  const child = spawn(process.execPath, [script, directory, mode], { stdio: ['ignore', 'pipe', 'inherit'] });
  children.push(child);
  await once(child.stdout!, 'data');
  return child;
}

function open(): SegmentedLog {
  const { now, monotonicMs } = systemClock;
  const options = { directory, fileSystem: new NodeFileSystem(), random: systemRandom, now, monotonicMs };
  return SegmentedLog.open({ ...options, segmentBytes: 1 << 20 }, { record: () => {}, nextId: () => 1 });
}

it("rejects a second process with the first one's PID until the first is killed", async () => {
  const holder = await startHolder('hold');
  for (let round = 0; round < 3; round++) {
    const rejected = expectLocked();
    expect(rejected.holderPid).toBe(holder.pid);
    expect(rejected.message).toContain(`process ${holder.pid}`);
  }
  holder.kill('SIGKILL');
  await once(holder, 'exit');
  const log = open();
  expect(log.recovery).toMatchObject({ kind: 'unclean', records: 1 });
  log.close();
});

it('rejects a second owner in the same process', () => {
  const log = open();
  expect(expectLocked().holderPid).toBe(process.pid);
  log.close();
  open().close();
});

it('does not keep an idle process alive while the log is open', async () => {
  const child = await startHolder('end');
  if (child.exitCode === null) await once(child, 'exit');
  expect(child.exitCode).toBe(0);
});

function expectLocked(): StoreLockedError {
  try {
    open().close();
  } catch (error) {
    if (error instanceof StoreLockedError) return error;
    throw error;
  }
  throw new Error('the log was opened twice');
}
