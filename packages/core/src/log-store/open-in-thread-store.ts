import type { Clock, Random, RetentionOptions } from '@holdfast/contract';
import { checkedRetention, realTime } from '@holdfast/contract/internal';
import { LIMITS } from './bounds.js';
import type { LogStore } from './client/log-store.js';
import { LogStoreClient } from './client/log-store-client.js';
import { type AfterOverdueWork, afterOverdueWork } from './client/port-client.js';
import type { EngineProcess } from './client/supervisor/engine-process.js';
import { LogEngine } from './engine/log-engine.js';
import { EngineHost, type EngineHostOptions } from './host/engine-host.js';
import type { FileSystem } from './log/disk/file-system.js';
import { openPortPair } from './protocol/port-pair.js';

export interface InThreadStoreOptions {
  readonly directory: string;
  readonly fileSystem: FileSystem;
  readonly clock: Clock;
  readonly random: Random;
  readonly segmentBytes?: number;
  /** Default: none. */
  readonly diskReserveBytes?: number;
  /** 0 disables compaction. */
  readonly compactionStepJobs?: number;
  /** Applies if the log stores no retention. It is not saved. */
  readonly retention?: RetentionOptions;
  /** Runs a callback once the application has caught up. Default: after Node's overdue timers. */
  readonly afterOverdueWork?: AfterOverdueWork;
}

/**
 * Opens the same store as `openLogStore`, but runs the engine on the calling thread with an injected file system, clock
 * and random source, which makes it deterministic. Meant for tests: a slow handler also stalls the engine.
 */
export function openInThreadStore(options: InThreadStoreOptions): Promise<LogStore> {
  const { directory, fileSystem, clock, random, compactionStepJobs } = options;
  return LogStoreClient.open({
    startEngine: (previousStoreTag) =>
      startEngineInThread(clock, (hooks) =>
        LogEngine.open({
          log: {
            directory,
            segmentBytes: options.segmentBytes ?? LIMITS.segmentBytesDefault,
            reserveBytes: options.diskReserveBytes ?? 0,
          },
          fileSystem,
          clock,
          random,
          retention: checkedRetention(options.retention),
          previousStoreTag,
          ...(compactionStepJobs !== undefined && { compactionStepJobs }),
          ...hooks,
        }),
      ),
    clock,
    afterOverdueWork: options.afterOverdueWork ?? afterOverdueWork,
    location: directory,
    openTimeoutMs: Number.MAX_SAFE_INTEGER,
  });
}

type OpenEngine = EngineHostOptions['openEngine'];

/** Starts an engine on the current thread. `kill` cannot stop it there, and only makes the client treat it as gone. */
export function startEngineInThread(clock: Clock, openEngine: OpenEngine): EngineProcess {
  const [port, hostPort] = openPortPair();
  const { promise: gone, resolve: end } = Promise.withResolvers<string>();
  const host = new EngineHost({ port: hostPort, clock, openEngine, onEnd: () => end('The engine stopped.') });
  realTime.queueMicrotask(() => void host.start());
  return { port, gone, kill: () => end('The engine was killed.'), hold: () => {} };
}
