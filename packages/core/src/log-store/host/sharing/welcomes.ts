import { type Clock, type ProcessIdentity, StoreFailedError, StoreOpenError, type Takeover } from '@holdfast/contract';
import type { LogEngine } from '../../engine/log-engine.js';
import { type Hello, PROTOCOL_VERSIONS, SOCKET_LIMITS, type Welcome } from '../../protocol/socket/socket-messages.js';
import { decodeValue } from '../../protocol/socket/value-codec.js';

/** Starts and resumes sessions, and learns the history of takeovers from the processes that witnessed them. */
export class Welcomes {
  readonly #engine: LogEngine;
  readonly #owner: ProcessIdentity;
  readonly #directory: string;
  readonly #openedAtMs: number;
  readonly #cause: Takeover['cause'];
  #takeovers: readonly Takeover[] = [];

  constructor(engine: LogEngine, owner: ProcessIdentity, clock: Clock) {
    const { location, recovery } = engine.storage();
    this.#engine = engine;
    this.#owner = owner;
    this.#directory = location;
    this.#openedAtMs = clock.now();
    this.#cause = recovery.kind === 'clean' ? 'closed' : 'crashed';
  }

  get takeovers(): readonly Takeover[] {
    return this.#takeovers;
  }

  /**
   * `endTurn` must follow.
   * @throws StoreOpenError, StoreFailedError if the process cannot be served
   */
  welcome(hello: Hello): Welcome {
    const version = this.#negotiate(hello);
    this.#requireContinuity(hello);
    this.#recordTakeover(hello);
    const recorded = this.#engine.sessions.resume(hello.session, new Set(hello.resumes?.unanswered));
    const results = recorded.map(({ call, result }) => ({ call, result: decodeValue(result) }));
    return { version, owner: this.#owner, takeovers: this.#takeovers, results };
  }

  #negotiate({ versions }: Hello): number {
    const common = PROTOCOL_VERSIONS.filter((version) => versions.includes(version));
    if (common.length > 0) return Math.max(...common);
    throw new StoreOpenError(
      this.#directory,
      `its owner, process ${this.#owner.pid}, speaks version ${PROTOCOL_VERSIONS.join(' or ')} of the sharing ` +
        `protocol, and this process speaks version ${versions.slice(0, 10).join(' or ')}. Stop the processes that run ` +
        'the other release of Holdfast.',
    );
  }

  #requireContinuity({ storeTag, session, resumes }: Hello): void {
    if (storeTag !== undefined && storeTag !== this.#engine.storeTag) {
      throw new StoreOpenError(
        this.#directory,
        'it holds another store, so the store that was open here has been removed or replaced. Restore the original ' +
          'directory, or restart the application to continue without its data.',
      );
    }
    if (resumes !== undefined && !this.#engine.sessions.has(session)) throw sessionEndedError();
  }

  #recordTakeover({ resumes }: Hello): void {
    if (resumes === undefined || this.#takeovers.length > 0) return;
    const atMs = this.#openedAtMs;
    const tookMs = Math.max(0, atMs - resumes.lostAtMs);
    const takeover = { atMs, from: resumes.previousOwner, to: this.#owner, cause: this.#cause, tookMs };
    this.#takeovers = [takeover, ...resumes.takeovers].slice(0, SOCKET_LIMITS.takeoversKept);
  }
}

/** The receipts of an ended session are gone, so its unanswered calls cannot be sent again safely. */
function sessionEndedError(): StoreFailedError {
  return new StoreFailedError(
    'unknown',
    'The owner of the log disconnected this process, probably because it left responses unread for too long.',
  );
}
