import type { BackupHealth, Clock } from '@holdfast/contract';
import { endsWithin } from '../../runtime/delays.js';
import { PassLoop, periodicPass } from '../../runtime/pass-loop.js';
import { threadEntry } from '../../runtime/thread-entry.js';
import { listenToThread, startThread, type Thread } from '../../runtime/threads.js';
import type { LogStoreClient } from '../client/log-store-client.js';
import { fromErrorData } from '../protocol/error-data.js';
import { type BackupOptions, type BackupSettings, backupSettings, MISSED_HEARTBEATS } from './backup-options.js';
import type { BackupParts } from './backup-parts.js';
import type { BackupCall, BackupMessage } from './backup-thread.js';
import { type BackupStatus, LocalState } from './local-state.js';

const CLOSE_MS_MAX = 5000;
const CHECK_MS_MAX = 1000;
/** The thread's objects are short-lived, so a small young generation saves memory at little cost. */
const RESOURCE_LIMITS = { maxYoungGenerationSizeMb: 3 };

type MainThreadParts = Pick<BackupParts, 'fileSystem' | 'clock' | 'warn'>;

/** Checks or restores the backup, opens the store, and then starts to copy it. */
export async function openWithBackup(
  directory: string,
  options: BackupOptions,
  parts: MainThreadParts,
  open: () => Promise<LogStoreClient>,
): Promise<LogStoreClient> {
  const backup = new ContinuousBackup(backupSettings(parts.fileSystem, directory, options), parts);
  let store: LogStoreClient | undefined;
  try {
    await backup.call('boot');
    store = await open();
    await backup.call('start');
    backup.attachTo(store);
    return store;
  } catch (error) {
    await Promise.allSettled([backup.terminate(), store?.close()]);
    throw error;
  }
}

/** The main thread's side of a backup. It judges progress by the status file, and so also notices a hung thread. */
class ContinuousBackup {
  readonly #settings: BackupSettings;
  readonly #clock: Clock;
  readonly #warn: BackupParts['warn'];
  readonly #local: LocalState;
  readonly #thread: Thread;
  #status: BackupStatus = {};
  #endCall: (error?: Error) => void = () => {};
  #threadError: Error | undefined;
  #monitor: PassLoop | undefined;
  #closed: Promise<void> | undefined;

  constructor(settings: BackupSettings, { fileSystem, clock, warn }: MainThreadParts) {
    this.#settings = settings;
    this.#clock = clock;
    this.#warn = warn;
    this.#local = new LocalState(fileSystem, settings.directory, settings.address);
    const options = { name: 'holdfast-backup', execArgv: [], env: process.env, resourceLimits: RESOURCE_LIMITS };
    this.#thread = startThread(threadEntry('log-store/backup/backup-thread.js'), { settings }, options);
    listenToThread(this.#thread, (message: BackupMessage) => {
      if ('warning' in message) warn(...message.warning);
      else this.#endCall(message.error && fromErrorData(message.error));
    });
    this.#thread.worker.on('error', ({ message }: Error) => {
      this.#threadError = new Error(`The backup thread failed: ${message}. Restart the application.`);
      this.#endCall(this.#threadError);
    });
  }

  call(name: BackupCall): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#threadError !== undefined) throw this.#threadError;
      this.#endCall = (error) => (error ? reject(error) : resolve());
      this.#thread.port.postMessage(name);
    });
  }

  attachTo(store: LogStoreClient): void {
    const startedAtMs = this.#clock.now();
    const pass = periodicPass('backup', Math.min(this.#settings.intervalMs, CHECK_MS_MAX), async () =>
      this.#check(startedAtMs),
    );
    this.#status = this.#local.status;
    this.#monitor = new PassLoop(pass, { store, clock: this.#clock });
    void this.#monitor.start();
    this.#thread.worker.unref();
    store.backup = this;
  }

  get health(): BackupHealth {
    const { copiedAtMs = 0, oldestAtMs } = this.#status;
    return { to: this.#settings.address.name, copiedAtMs, ...(oldestAtMs && { oldestAtMs }) };
  }

  /** Runs the last round. Never rejects. */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  /** A thread cannot be ended during a system call, which may hang on a network file system. */
  async terminate(): Promise<void> {
    await endsWithin(this.#clock, CHECK_MS_MAX, this.#thread.worker.terminate());
  }

  async #close(): Promise<void> {
    this.#monitor?.stop();
    const late = new Error(`It did not finish within ${CLOSE_MS_MAX} ms.`);
    const timer = this.#clock.setTimer(CLOSE_MS_MAX, () => this.#endCall(late));
    await this.call('close').catch(({ message }: Error) =>
      this.#warn(
        'BACKUP_BEHIND',
        `The backup may lack the latest changes, so keep ${this.#settings.directory}. ${message}`,
      ),
    );
    this.#clock.clearTimer(timer);
    await this.terminate();
  }

  #check(startedAtMs: number): void {
    const { status } = this.#local;
    if (status.checkedAtMs !== undefined) this.#status = status;
    const { copiedAtMs = 0, problem, pruningProblem, newLoss } = this.#status;
    const { address, heartbeatMs } = this.#settings;
    // A process that has just started gets time for its first round, unless a round has failed.
    const sinceMs = problem === undefined ? Math.max(copiedAtMs, startedAtMs) : copiedAtMs;
    if (this.#clock.now() - sinceMs > MISSED_HEARTBEATS * heartbeatMs) {
      const age = copiedAtMs ? `since ${new Date(copiedAtMs).toISOString()}` : 'yet';
      const cause =
        this.#threadError?.message ??
        problem ??
        `The upload to ${address.name} is slow or hangs. Check the connection.`;
      throw new Error(`The log has not been backed up ${age}. ${cause}`);
    }
    if (pruningProblem !== undefined) throw new Error(`The backup cannot be checked and pruned. ${pruningProblem}`);
    if (newLoss !== undefined) throw new Error(newLoss);
  }
}
