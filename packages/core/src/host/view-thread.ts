import { type MessagePort, workerData } from 'node:worker_threads';
import type { Retention } from '@holdfast/contract';
import { LogView } from '../engine/log-view.js';
import { NodeFileSystem } from '../log/node-file-system.js';
import { LogSnapshot } from '../log/reading/log-snapshot.js';
import { ThreadPort } from '../protocol/thread-port.js';
import { systemClock } from '../system-clock.js';
import { newKeySeed } from '../system-random.js';
import { EngineHost } from './engine-host.js';

/** What the application's thread gives to the thread that shows it a log. */
export interface ViewThreadData {
  readonly port: MessagePort;
  readonly directory: string;
  readonly retention: Retention;
  readonly previousStoreTag: string | undefined;
}

/** The entry of a thread that reads a log, as it is when the thread starts, and answers questions about it. */
const { port, ...options }: ViewThreadData = workerData;

new EngineHost({
  port: new ThreadPort(port, true),
  clock: systemClock,
  openEngine: () => {
    const disk = new NodeFileSystem();
    const fileSystem = LogSnapshot.take(disk, options.directory);
    if (disk.pinsOpenFiles) fileSystem.detachTail();
    return LogView.open({ ...options, fileSystem, clock: systemClock, keySeed: newKeySeed() });
  },
  // Its files are closed with it.
  onEnd: () => process.exit(),
}).start();
