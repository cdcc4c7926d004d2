import { randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { checkedRetention } from '@holdfast/contract/internal';
import { LIMITS } from '../../src/log-store/bounds.js';
import type { LogStore } from '../../src/log-store/client/log-store.js';
import { LogStoreClient } from '../../src/log-store/client/log-store-client.js';
import type { SharedDirectory } from '../../src/log-store/client/sharing/election.js';
import { SharedEngine } from '../../src/log-store/client/sharing/shared-engine.js';
import type { EngineProcess } from '../../src/log-store/client/supervisor/engine-process.js';
import { LogEngine } from '../../src/log-store/engine/log-engine.js';
import { EngineHost } from '../../src/log-store/host/engine-host.js';
import { PeerServer } from '../../src/log-store/host/sharing/peer-server.js';
import type { InThreadStoreOptions } from '../../src/log-store/open-in-thread-store.js';
import { openPortPair } from '../../src/log-store/protocol/port-pair.js';
import { type Hello, PROTOCOL_VERSIONS } from '../../src/log-store/protocol/socket/socket-messages.js';

/**
 * A shared directory whose processes all run in this thread. The first to join owns the log for good, and the others
 * speak the socket protocol to it through streams in memory.
 */
export class SimulatedDirectory implements SharedDirectory {
  readonly location: string;
  readonly #options: InThreadStoreOptions;
  readonly #sessions = new Set<string>();
  #accept: ((socket: Socket) => void) | undefined;

  constructor(options: InThreadStoreOptions) {
    this.location = options.directory;
    this.#options = options;
  }

  join(): Promise<LogStore> {
    const { clock } = this.#options;
    const session = randomBytes(8).toString('hex');
    this.#sessions.add(session);
    const process = { pid: this.#sessions.size, host: 'simulated' };
    const common = { clock, openTimeoutMs: 60_000 };
    return LogStoreClient.open({
      ...common,
      location: this.location,
      afterOverdueWork: queueMicrotask,
      startEngine: (storeTag) =>
        new SharedEngine({
          ...common,
          directory: this,
          hello: {
            versions: PROTOCOL_VERSIONS,
            session,
            process,
            isTool: false,
            knowsFacts: true,
            sinceMs: clock.now(),
            storeTag,
          },
          endSession: () => this.#sessions.delete(session),
          onUnshared(reason) {
            throw new Error(reason);
          },
        }),
    });
  }

  isShared(): boolean {
    return true;
  }

  tryLockOwnership() {
    return this.#accept === undefined ? { release() {} } : undefined;
  }

  connect() {
    const client: Socket = socketTo(() => server);
    const server: Socket = socketTo(() => client);
    this.#accept!(server);
    return { socket: client, secret: undefined };
  }

  startEngine(hello: Hello): EngineProcess {
    const { directory, fileSystem, clock, random } = this.#options;
    const retention = checkedRetention(this.#options.retention);
    const log = { directory, segmentBytes: LIMITS.segmentBytesDefault, reserveBytes: 0 };
    const liveSessions = [...this.#sessions];
    const [port, hostPort] = openPortPair();
    let end = () => {};
    const gone = new Promise<string>((resolve) => {
      end = () => resolve('The engine stopped.');
    });
    const host = new EngineHost<LogEngine>({
      port: hostPort,
      clock,
      openEngine: (hooks) => LogEngine.open({ log, fileSystem, clock, random, retention, liveSessions, ...hooks }),
      share: (engine, connections) =>
        new PeerServer(engine, connections, {
          hello,
          liveSessions,
          isAlive: (session) => this.#sessions.has(session),
          expel: (session) => this.#sessions.delete(session),
          listen: async (accept) => {
            this.#accept = accept;
            return () => true;
          },
        }),
      onEnd: end,
    });
    queueMicrotask(() => void host.start());
    return { port, gone, kill: end, hold() {} };
  }
}

/** One end of a connection. Bytes arrive within the same turn of the event loop, before virtual time can move. */
function socketTo(peer: () => Socket): Socket {
  const send = (bytes: Buffer | null, done: () => void) => {
    queueMicrotask(() => peer().push(bytes));
    done();
  };
  const stream = new Duplex({
    allowHalfOpen: false,
    read() {},
    write: (bytes, _, done) => send(Buffer.from(bytes), done),
    final: (done) => send(null, done),
    destroy: (error, done) => send(null, () => done(error)),
  });
  return Object.assign(stream, {
    ref() {},
    unref() {},
    destroySoon: () => stream.end(() => stream.destroy()),
  }) as Socket;
}
