import { type MessagePort, workerData } from 'node:worker_threads';
import type { Retention } from '@holdfast/contract';
import { LogEngine } from '../engine/log-engine.js';
import { NodeFileSystem } from '../log/node-file-system.js';
import { startPrefetchThread } from '../log/start-prefetch-thread.js';
import { ThreadPort } from '../protocol/thread-port.js';
import { systemClock } from '../system-clock.js';
import { newKeySeed, systemRandom } from '../system-random.js';
import { EngineHost } from './engine-host.js';

/** The `workerData` of the engine thread. */
export interface EngineThreadData {
  readonly port: MessagePort;
  readonly directory: string;
  readonly segmentBytes: number;
  readonly reserveBytes: number;
  readonly strictTail: boolean;
  readonly retention: Retention;
  readonly previousStoreTag: string | undefined;
}

/** Thread entry point: injects the real file system, clock and random source into the engine. */
const data: EngineThreadData = workerData;

new EngineHost({
  port: new ThreadPort(data.port, true),
  clock: systemClock,
  openEngine: (hooks) =>
    LogEngine.open({
      log: {
        directory: data.directory,
        segmentBytes: data.segmentBytes,
        reserveBytes: data.reserveBytes,
        strictTail: data.strictTail,
        startPrefetch: startPrefetchThread,
      },
      fileSystem: new NodeFileSystem(),
      clock: systemClock,
      random: systemRandom,
      keySeed: newKeySeed(),
      retention: data.retention,
      previousStoreTag: data.previousStoreTag,
      ...hooks,
    }),
  onEnd: () => process.exit(),
}).start();
