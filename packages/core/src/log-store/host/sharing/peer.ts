import type { LogEngine } from '../../engine/log-engine.js';
import type { Hello, Welcome } from '../../protocol/socket/socket-messages.js';
import { ValueWriter } from '../../protocol/socket/value-codec.js';
import { ClientConnection, type ConnectionHost } from '../client-connection.js';
import type { Reply } from '../port-server.js';
import { PeerPort, type PeerReceipts } from './peer-port.js';
import type { PeerSocket } from './peer-socket.js';

/** A connected process, from its accepted hello to the end of its connection. */
export class Peer {
  readonly hello: Hello;
  readonly connection: ClientConnection;
  readonly #engine: LogEngine;
  readonly #port: PeerPort;
  readonly #results = new ValueWriter();

  constructor(hello: Hello, socket: PeerSocket, engine: LogEngine, host: ConnectionHost) {
    const { sessions } = engine;
    const { session } = hello;
    this.hello = hello;
    this.#engine = engine;
    socket.holdsLeases = () => sessions.leaseCount(session) > 0;
    const receipts: PeerReceipts = {
      bytes: () => sessions.receiptBytes(session),
      confirm: (calls) => sessions.confirm(session, calls),
    };
    this.#port = new PeerPort(socket, receipts, !hello.knowsFacts);
    this.connection = new ClientConnection(this.#port, host, {
      close: (reply) => this.#close(reply),
      writeReceipt: (call, result, leases = []) => {
        this.#results.write(result);
        // Copied out of Node's buffer pool, of which a receipt would otherwise retain a whole block.
        sessions.writeReceipt(session, call, new Uint8Array(this.#results.take()), leases);
      },
    });
  }

  greet(welcome: Welcome): void {
    this.connection.greet(welcome);
  }

  handOver(): void {
    this.#port.handOver();
  }

  /** Ends the session after its connection was lost. Does nothing more if the process had closed its store. */
  abandon(): void {
    this.connection.cancelCalls();
    this.#engine.sessions.abandon(this.hello.session);
    this.#engine.endTurn();
  }

  /** Like closing an exclusive store, except that the engine goes on. */
  #close(reply: Reply<undefined>): void {
    this.connection.cancelCalls();
    this.#port.finishCalls(() => {
      this.#engine.sessions.close(this.hello.session, () => {
        reply(undefined);
        this.connection.post({ kind: 'ended' });
        this.#port.close();
      });
      this.#engine.endTurn();
    });
  }
}
