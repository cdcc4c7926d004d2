import { type MessagePort, workerData } from 'node:worker_threads';
import type { Retention } from '@holdfast/contract';
import { systemClock } from '../runtime/system-clock.js';
import { newKeySeed } from '../runtime/system-random.js';
import { LogView } from './engine/log-view.js';
import { EngineHost } from './host/engine-host.js';
import { NodeFileSystem } from './log/node-file-system.js';
import { LogSnapshot } from './log/reading/log-snapshot.js';
import { ThreadPort } from './protocol/thread-port.js';

/** The `workerData` of the view thread. */
export interface ViewThreadData {
  readonly port: MessagePort;
  readonly directory: string;
  readonly retention: Retention;
  readonly prefersOwnRetention: boolean;
  readonly previousStoreTag: string | undefined;
}

/** Thread entry point: replays a log as it is at this moment and serves queries on it. */
const { port, ...options }: ViewThreadData = workerData;

void new EngineHost({
  port: new ThreadPort(port, true),
  clock: systemClock,
  openEngine: () => {
    const disk = new NodeFileSystem();
    const fileSystem = LogSnapshot.take(disk, options.directory);
    if (disk.pinsOpenFiles) fileSystem.detachTail();
    return LogView.open({ ...options, fileSystem, clock: systemClock, keySeed: newKeySeed() });
  },
  // Exiting the thread closes its files.
  onEnd: () => process.exit(),
}).start();
