import { type Clock, type HoldfastError, StoreClosedError, StoreFailedError, StoreOpenError } from '@holdfast/contract';
import { realTime, type ThreadRenewal } from '@holdfast/contract/internal';
import { toErrorData } from '../../protocol/error-data.js';
import type { Call, CallResult, CallsMessage, HostMessage } from '../../protocol/messages.js';
import type { Port } from '../../protocol/port.js';
import {
  convertedArgs,
  convertedResults,
  FOR_PREVIOUS,
  FROM_PREVIOUS,
} from '../../protocol/socket/previous-release.js';
import type { Hello, Welcome } from '../../protocol/socket/socket-messages.js';
import type { StoreCalls } from '../../protocol/store-calls.js';
import type { EngineGreeting, EngineNotification } from '../../protocol/store-messages.js';
import type { EngineProcess } from '../supervisor/engine-process.js';
import { errorDetail } from '../supervisor/engine-run.js';
import { CallJournal } from './call-journal.js';
import { Election, type Link, type SharedDirectory } from './election.js';
import { OwnerWatchdog, SILENCE_MS_MAX } from './owner-watchdog.js';

export interface SharedEngineOptions {
  readonly directory: SharedDirectory;
  readonly hello: Omit<Hello, 'secret' | 'resumes'>;
  readonly clock: Clock;
  /** The time limit for each takeover. */
  readonly openTimeoutMs: number;
  /** How a thread renews this session's leases. */
  readonly renewal: ThreadRenewal;
  /** Ends the session. May be called more than once. */
  endSession(): void;
  /** Called if this process owns the log but cannot accept connections. */
  onUnshared(reason: string): void;
}

/**
 * Presents the successive owners of a shared log as one engine. When an owner in another process ends, the calls that
 * it had not answered go to the next, so the layers above never see a takeover. Once this process is the owner,
 * messages pass straight through, and losing the engine is reported as it is for an exclusive store.
 */
export class SharedEngine implements EngineProcess, Port {
  readonly port: Port = this;
  readonly gone: Promise<string>;
  readonly #options: SharedEngineOptions;
  readonly #election: Election;
  readonly #watchdog: OwnerWatchdog;
  #journal: CallJournal;
  #deliver: (message: HostMessage) => void = () => {};
  /** `undefined` while there is no owner. */
  #link: Link | undefined;
  /** The latest greeting. */
  #greeted: { readonly storeTag: string; readonly welcome: Welcome } | undefined;
  /** Whether the latest owner runs the previous release. */
  #isOwnerPrevious = false;
  #isFull = false;
  #isEnded = false;

  constructor(options: SharedEngineOptions) {
    this.#options = options;
    this.#election = new Election(options.directory, options.clock);
    this.#journal = new CallJournal(options.clock);
    this.#watchdog = new OwnerWatchdog(options.clock, (isSilent) => this.#reportSilence(isSilent));
    this.gone = this.#followOwners();
  }

  get threadRenewal(): ThreadRenewal | undefined {
    return this.#link?.kind === 'thread' || this.#isEnded ? undefined : this.#options.renewal;
  }

  get hasUnsent(): boolean {
    return this.#link?.kind === 'socket' && this.#link.socket.hasUnsent;
  }

  post(message: unknown, transfer?: readonly ArrayBuffer[]): void {
    if (this.#link?.kind === 'thread') {
      this.#link.thread.port.post(message, transfer);
      return;
    }
    const calls = message as CallsMessage<StoreCalls>;
    this.#journal.add(calls);
    this.#sendToOwner(calls.pong, calls.received);
    if (this.#watchdog.isSilent && calls.calls.at(-1)?.method === 'close') this.#abandonSilentOwner();
  }

  listen(onMessage: (message: unknown) => void): void {
    this.#deliver = onMessage;
  }

  /** All messages are delivered before `gone` resolves. */
  receive(): undefined {
    return undefined;
  }

  yieldToEventLoop(then: () => void): void {
    realTime.setImmediate(then);
  }

  close(): void {
    if (this.#link?.kind === 'thread') this.#link.thread.port.close();
  }

  kill(): void {
    this.#isEnded = true;
    this.#election.abort(new StoreClosedError());
  }

  hold(alive: boolean): void {
    this.#election.hold(alive);
  }

  async #followOwners(): Promise<string> {
    try {
      let link = await this.#election.run(this.#options.hello, (message, from) => this.#take(message, from));
      while (link.kind === 'socket') {
        await link.socket.gone;
        this.#link = undefined;
        if (this.#isEnded) return 'The connection to the owner of the log was closed.';
        link = await this.#awaitTakeover();
      }
      return await link.thread.gone;
    } catch (error) {
      return this.#giveUp(error as HoldfastError);
    } finally {
      this.#watchdog.stop();
      this.#options.endSession();
    }
  }

  async #awaitTakeover(): Promise<Link> {
    const { clock, directory, openTimeoutMs } = this.#options;
    const { storeTag, welcome } = this.#greeted!;
    const resumes = {
      unanswered: this.#journal.unanswered(),
      previousOwner: welcome.owner,
      lostAtMs: clock.now(),
      takeovers: welcome.takeovers,
    };
    const late = `no process took it over within ${openTimeoutMs} ms. Raise openTimeoutMs to allow more time.`;
    const abort = (): void => this.#election.abort(new StoreOpenError(directory.location, late, { reason: 'timeout' }));
    const timer = clock.setTimer(openTimeoutMs, abort, true);
    try {
      const hello = { ...this.#options.hello, storeTag, resumes };
      return await this.#election.run(hello, (message, from) => this.#take(message, from));
    } finally {
      clock.clearTimer(timer);
    }
  }

  #take(message: HostMessage, link: Link): void {
    if (message.kind === 'opened') this.#resume(message.greeting as Required<EngineGreeting>, link);
    else if (link.kind === 'thread') this.#deliver(message);
    else {
      this.#watchdog.heard();
      this.#takeRemote(this.#isOwnerPrevious ? this.#fromPrevious(message) : message);
    }
  }

  #fromPrevious(message: HostMessage): HostMessage {
    if (message.kind !== 'results') return message;
    const methodOf = (call: number) => this.#journal.methodOf(call);
    return { ...message, results: convertedResults(message.results, methodOf, FROM_PREVIOUS) };
  }

  #takeRemote(message: HostMessage): void {
    if (message.kind === 'results') this.#journal.answered(message.results);
    else if (message.kind === 'ended') this.#isEnded = true;
    else if (message.kind === 'notice') this.#noteFullness(message.notice as EngineNotification);
    this.#deliver(message);
    if (this.#journal.hasQueued) this.#sendToOwner();
  }

  #resume(greeting: Required<EngineGreeting>, link: Link): void {
    const { storeTag, sharing: welcome } = greeting;
    const isFirst = this.#greeted === undefined;
    this.#greeted = { storeTag, welcome };
    this.#link = link;
    this.#isOwnerPrevious = !greeting.knowsFacts;

    const results = this.#journal.restart(welcome.results);
    if (link.kind === 'socket') this.#sendToOwner();
    else this.#becomeOwner(link, welcome);
    this.#watchdog.heard();
    if (link.kind === 'thread') this.#watchdog.stop();
    if (isFirst) this.#deliver({ kind: 'opened', greeting });
    // The new owner sends its own notice if the disk is still full.
    if (this.#isFull) this.#takeRemote({ kind: 'notice', notice: { full: undefined } });
    this.#deliverResults(results);
    // Notices were lost while this process had no connection.
    if (!isFirst) this.#deliver({ kind: 'notice', notice: { entriesChanged: 'all' } satisfies EngineNotification });
  }

  #becomeOwner(link: Extract<Link, { kind: 'thread' }>, { listenError }: Welcome): void {
    const { calls, cancels = [] } = this.#journal.takeOutgoing(true);
    this.#journal = new CallJournal(this.#options.clock);
    if (calls.length > 0) link.thread.port.post({ kind: 'calls', calls, cancels });
    if (listenError === undefined) return;
    // Without these locks, other processes get StoreLockedError instead of waiting for a socket.
    link.ownership.release();
    this.#options.endSession();
    this.#options.onUnshared(listenError);
  }

  #sendToOwner(pong?: number, received?: number): void {
    if (this.#link?.kind !== 'socket') return;
    const outgoing = this.#journal.takeOutgoing();
    const calls = this.#isOwnerPrevious ? outgoing.calls.map(forPrevious) : outgoing.calls;
    this.#link.socket.send({ ...outgoing, calls, pong, received });
  }

  #giveUp(error: HoldfastError): string {
    const detail = errorDetail(error);
    // A tool cannot take over just to close, and has nothing to lose by not doing so.
    const close = this.#options.hello.isTool ? this.#journal.closeCall() : undefined;
    if (close !== undefined) this.#deliverResults([{ call: close, result: undefined }]);
    this.#deliverResults(this.#journal.rejectUnsent(detail));
    this.#deliver({ kind: this.#greeted === undefined ? 'rejected' : 'fatal', error: toErrorData(error) });
    return detail;
  }

  #deliverResults(results: readonly CallResult[]): void {
    if (results.length > 0) this.#deliver({ kind: 'results', results });
  }

  #noteFullness(notice: EngineNotification): void {
    if ('full' in notice) this.#isFull = notice.full !== undefined;
  }

  #reportSilence(isSilent: boolean): void {
    const owner = this.#greeted?.welcome.owner;
    const detail =
      this.#link === undefined
        ? `The log has had no owner for more than ${SILENCE_MS_MAX} ms. Calls wait while a process takes it over.`
        : `Process ${owner?.pid} on ${owner?.host} owns the log, but has not responded for more than ` +
          `${SILENCE_MS_MAX} ms. Calls wait until it does. If it is stuck, kill it, and another process takes over.`;
    const notice: EngineNotification = { unresponsive: isSilent ? detail : undefined };
    this.#deliver({ kind: 'notice', notice });
    if (isSilent && this.#journal.closeCall() !== undefined) this.#abandonSilentOwner();
  }

  /** A process must be able to shut down while the owner is stuck. A slow takeover is worth waiting for. */
  #abandonSilentOwner(): void {
    if (this.#link === undefined) return;
    const detail = `The store was closed while its owner, process ${this.#greeted?.welcome.owner.pid}, did not respond.`;
    this.#election.abort(new StoreFailedError('unknown', detail));
  }
}

function forPrevious(call: Call<StoreCalls>): Call<StoreCalls> {
  return { ...call, args: convertedArgs(call.method, call.args, FOR_PREVIOUS) as typeof call.args };
}
