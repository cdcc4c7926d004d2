import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Clock } from '@holdfast/contract';
import { openInThreadStore } from '@holdfast/core/in-thread';
import { NodeFileSystem } from '@holdfast/core/log';
import { SeededRandom } from '@holdfast/testing';
import { parseTar } from 'nanotar';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { type ExpectedData, retentionOf } from './expected-data.js';
import type { Release } from './release.js';
import { AGE_MS, type RestoredStore } from './restored-store.js';

/** Unpacks the log. It opens in this thread, because only that entry point accepts a clock. */
export async function restoreLog(release: Release): Promise<RestoredStore & { readonly directory: string }> {
  const expected = release.json<ExpectedData>('log.expected.json');
  const { path, remove } = await temporaryDirectory();
  for (const { name, type, data = '' } of parseTar(release.bytes('log.tar.gz'))) {
    if (type === 'directory') mkdirSync(join(path, name));
    else writeFileSync(join(path, name), data);
  }
  const directory = join(path, 'log');
  const options = {
    directory,
    ...retentionOf(expected),
    clock: clockStartingAt(expected.writtenAtMs + AGE_MS),
    random: new SeededRandom(1),
  };
  return {
    expected,
    directory,
    remove,
    clock: options.clock,
    open: () => openInThreadStore({ ...options, fileSystem: new NodeFileSystem() }),
  };
}

function clockStartingAt(startMs: number): Clock {
  const offsetMs = startMs - performance.now();
  return {
    now: () => Math.floor(offsetMs + performance.now()),
    monotonicMs: () => performance.now(),
    setTimer(ms, call) {
      // setTimeout fires at once for longer delays than this.
      const timeout = setTimeout(call, Math.min(Math.ceil(ms), 2 ** 31 - 1));
      return Object.assign(timeout, { brand: 'timer' as const });
    },
    clearTimer: (timer) => clearTimeout(timer as NodeJS.Timeout),
  };
}
