import type { Clock, HoldfastError, LeaseRef } from '@holdfast/contract';
import { Listeners, realTime, type ThreadRenewal } from '@holdfast/contract/internal';
import type { ManyNames } from '../engine/engine-calls.js';
import { readLeases } from '../protocol/settle-batch.js';
import { type CallName, checkedArgs, type MethodKind, STORE_CALLS, type StoreCalls } from '../protocol/store-calls.js';
import type { EngineGreeting, EngineNotification } from '../protocol/store-messages.js';
import { EntryListeners } from './entry-listeners.js';
import { type AfterOverdueWork, type PendingCall, PortClient } from './port-client.js';
import type { EngineProcess } from './supervisor/engine-process.js';
import { type EngineCondition, EngineSupervisor } from './supervisor/engine-supervisor.js';

export interface EngineConnectionOptions {
  /** @param previousStoreTag Set when reopening. The engine must open the store with this tag, or fail. */
  startEngine(previousStoreTag: string | undefined): EngineProcess;
  readonly clock: Clock;
  readonly afterOverdueWork: AfterOverdueWork;
  /** The directory, for error messages. */
  readonly location: string;
  readonly openTimeoutMs: number;
}

/** Creates the client's side of a call, with the outcome that `STORE_CALLS` gives it if the engine is lost. */
export function pendingCall<Name extends CallName>(
  name: Name,
  settled: (error: HoldfastError | undefined, result: StoreCalls[Name]['result']) => void,
): PendingCall {
  return { outcomeWhenLost: STORE_CALLS[name].outcomeWhenLost, settled };
}

/** A connection to a store's engine that survives reopens. It sends the calls in `STORE_CALLS` and receives notices. */
export class EngineConnection {
  readonly calls: PortClient<StoreCalls>;
  readonly clock: Clock;
  readonly supervisor: EngineSupervisor<StoreCalls>;
  /** Notified of leases that an operator's cancel has ended. */
  readonly cancelledLeases = new Listeners<readonly LeaseRef[]>();
  readonly changedEntries = new EntryListeners();
  /** Notified of problems that no call reports, as lines for the application's log. */
  readonly problems = new Listeners<string>();
  /** Notified when a queue's jobs have very many names, and again after each reopen or takeover. */
  readonly manyNames = new Listeners<ManyNames>();
  #storeTag = '';
  #process: EngineProcess | undefined;

  constructor(options: EngineConnectionOptions) {
    this.clock = options.clock;
    this.calls = new PortClient(options.afterOverdueWork, (busy) => this.supervisor.setBusy(busy));
    this.supervisor = new EngineSupervisor<StoreCalls>({
      ...options,
      startEngine: () => {
        this.#process = options.startEngine(this.#storeTag === '' ? undefined : this.#storeTag);
        return this.#process;
      },
      calls: this.calls,
      onOpened: (greeting) => {
        const isReopen = this.#storeTag !== '';
        this.#storeTag = (greeting as EngineGreeting).storeTag;
        // A lost engine may not have reported its last commits. Deferred until the supervisor accepts calls again.
        if (isReopen) realTime.queueMicrotask(() => this.changedEntries.emit('all'));
      },
      readNotice: (notice) => this.#readNotice(notice as EngineNotification),
      requestClose: () => this.send('close', undefined),
    });
  }

  /** The prefix of the store's job ids. Empty until the engine has opened. */
  get storeTag(): string {
    return this.#storeTag;
  }

  get threadRenewal(): ThreadRenewal | undefined {
    return this.#process?.threadRenewal;
  }

  /** @throws StoreClosedError, StoreFailedError if calls cannot be accepted now */
  assertAvailable(): void {
    const rejection = this.supervisor.rejection();
    if (rejection !== undefined) throw rejection;
  }

  /** Validates the arguments and sends the call. Throws synchronously if it cannot be sent. */
  call<Name extends CallName<MethodKind>>(
    name: Name,
    ...args: StoreCalls[Name]['args']
  ): Promise<StoreCalls[Name]['result']> {
    const checked = checkedArgs(name, args);
    this.assertAvailable();
    return this.send(name, checked);
  }

  /** Sends a call whose arguments are known to be valid. See `PortClient.send` for `weight`. */
  send<Name extends CallName>(
    name: Name,
    args: StoreCalls[Name]['args'],
    weight?: number,
  ): Promise<StoreCalls[Name]['result']> {
    return new Promise((resolve, reject) => {
      const pending = pendingCall(name, (error, result) => (error === undefined ? resolve(result) : reject(error)));
      this.calls.send(name, args, pending, weight);
    });
  }

  /** The owner of a shared log may run a later release, so unknown notices are ignored. */
  #readNotice(notice: EngineNotification): Partial<EngineCondition> | undefined {
    if ('full' in notice || 'unresponsive' in notice) return notice;
    if ('cancelled' in notice) this.cancelledLeases.emit(readLeases(notice.cancelled, this.#storeTag));
    if ('entriesChanged' in notice) this.changedEntries.emit(notice.entriesChanged);
    if ('manyNames' in notice) this.manyNames.emit(notice.manyNames);
    if ('unreportedDeaths' in notice) this.problems.emit(unreportedLine(notice.unreportedDeaths));
    return undefined;
  }
}

function unreportedLine(ids: readonly string[]): string {
  const others = ids.length > 1 ? ` and ${ids.length - 1} more` : '';
  return (
    `Job ${ids[0]}${others} ended outside a handler. No event will be emitted, because the disk is too full to ` +
    'store it. Free some space, and check the dead and cancelled jobs.'
  );
}
