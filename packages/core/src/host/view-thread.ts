import { type MessagePort, workerData } from 'node:worker_threads';
import type { Retention } from '@holdfast/contract';
import { LogView } from '../engine/log-view.js';
import { NodeFileSystem } from '../log/node-file-system.js';
import { LogSnapshot } from '../log/reading/log-snapshot.js';
import { ThreadPort } from '../protocol/thread-port.js';
import { systemClock } from '../system-clock.js';
import { newKeySeed } from '../system-random.js';
import { EngineHost } from './engine-host.js';

/** The `workerData` of the view thread. */
export interface ViewThreadData {
  readonly port: MessagePort;
  readonly directory: string;
  readonly retention: Retention;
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
