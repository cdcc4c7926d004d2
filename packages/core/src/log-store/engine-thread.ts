import { type MessagePort, workerData } from 'node:worker_threads';
import type { Retention } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { systemClock } from '../runtime/system-clock.js';
import { newKeySeed, systemRandom } from '../runtime/system-random.js';
import { LogEngine } from './engine/log-engine.js';
import type { ConnectionHost } from './host/client-connection.js';
import { EngineHost } from './host/engine-host.js';
import { PeerServer } from './host/sharing/peer-server.js';
import { YieldingPort } from './host/sharing/yielding-port.js';
import { inheritOwner } from './log/file-ownership.js';
import { NodeFileSystem } from './log/node-file-system.js';
import { startPrefetchThread } from './log/start-prefetch-thread.js';
import { listenLocally } from './processes/local-socket.js';
import { ProcessDirectory } from './processes/process-directory.js';
import type { Hello } from './protocol/socket/socket-messages.js';
import { ThreadPort } from './protocol/thread-port.js';

/** The `workerData` of the engine thread. */
export interface EngineThreadData {
  readonly port: MessagePort;
  readonly directory: string;
  readonly segmentBytes: number;
  readonly reserveBytes: number;
  readonly strictTail: boolean;
  readonly fileSystemWarning?: string | undefined;
  readonly retention: Retention;
  readonly prefersOwnRetention?: boolean;
  readonly keepsFormat?: boolean;
  readonly previousStoreTag: string | undefined;
  /** Set if the directory is shared. The process then holds its ownership lock. */
  readonly hello?: Hello;
}

const FILE_CHECK_MS = 1000;

/** Thread entry point: injects the real file system, clock and random source into the engine. */
const data: EngineThreadData = workerData;

const { hello } = data;
const processes = new ProcessDirectory(data.directory, inheritOwner);
const liveSessions = hello === undefined ? [] : processes.sweep();
const port = new ThreadPort(data.port, true);
let peers: PeerServer | undefined;

function share(engine: LogEngine, host: ConnectionHost, ownHello: Hello): PeerServer {
  peers = new PeerServer(engine, host, {
    hello: ownHello,
    liveSessions,
    isAlive: (session) => processes.isAlive(session),
    expel: (session) => processes.remove(session),
    listen: (onConnection) => listenLocally(processes.path, onConnection, inheritOwner),
  });
  return peers;
}

function withFileChecks(engine: LogEngine): LogEngine {
  realTime.setInterval(() => engine.checkFiles(), FILE_CHECK_MS).unref();
  return engine;
}

void new EngineHost<LogEngine>({
  port: hello === undefined ? port : new YieldingPort(port, () => (peers?.peerCount ?? 0) > 0),
  clock: systemClock,
  share: hello && ((engine, host) => share(engine, host, hello)),
  openEngine: (hooks) =>
    withFileChecks(
      LogEngine.open({
        log: {
          directory: data.directory,
          segmentBytes: data.segmentBytes,
          reserveBytes: data.reserveBytes,
          strictTail: data.strictTail,
          fileSystemWarning: data.fileSystemWarning,
          startPrefetch: startPrefetchThread,
        },
        fileSystem: new NodeFileSystem(),
        clock: systemClock,
        random: systemRandom,
        keySeed: newKeySeed(),
        retention: data.retention,
        // After a restart or takeover, another process may have stored a newer retention.
        prefersOwnRetention: data.prefersOwnRetention === true && data.previousStoreTag === undefined,
        previousStoreTag: data.previousStoreTag,
        liveSessions,
        keepsFormat: data.keepsFormat,
        hasPreviousProcesses: () => processes.hasPreviousRelease(),
        renewedAgoMs: (session) => processes.touchedAgoMs(session, () => systemClock.now()),
        ...hooks,
      }),
    ),
  onEnd: () => process.exit(),
}).start();
