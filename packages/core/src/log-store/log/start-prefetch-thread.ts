import { availableParallelism } from 'node:os';
import { threadEntry } from '../../runtime/thread-entry.js';
import { startThread } from '../../runtime/threads.js';
import { SEGMENT_HEADER_BYTES } from './format/segment-header.js';
import { BlockRing, ringMemory } from './prefetch/block-ring.js';
import { Prefetch, type StartPrefetch } from './prefetch/prefetch.js';
import type { PrefetchThreadData } from './prefetch-thread.js';

const MIB = 1024 * 1024;
/** For a smaller log, starting the thread costs more time than it saves. */
const LOG_BYTES_MIN = 192 * MIB;
const RING = { blocks: 8, blockBytes: MIB };
const BLOCK_TIMEOUT_MS = 2000;

/** The thread exits when it is done. If it fails to start or dies, opening the log is merely slower. */
export const startPrefetchThread: StartPrefetch = (segments) => {
  const bytes = segments.reduce((sum, { size }) => sum + size, 0);
  if (bytes < LOG_BYTES_MIN || availableParallelism() < 2) return undefined;
  const memory = ringMemory(RING);
  const files = segments.map(({ file }) => file);
  const data: Omit<PrefetchThreadData, 'port'> = { memory, files, framesAt: SEGMENT_HEADER_BYTES };
  try {
    const options = { execArgv: [], name: 'holdfast-prefetch' };
    const { worker, port } = startThread(threadEntry('log-store/log/prefetch-thread.js'), data, options);
    worker.on('error', () => {}).unref();
    return new Prefetch(new BlockRing(memory), BLOCK_TIMEOUT_MS, (views) => port.postMessage(views));
  } catch {
    return undefined;
  }
};
