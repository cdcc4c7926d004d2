import { type JobStore, StoreLockedError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { type Logger } from '@nestjs/common';
import { StoreTakenOverError } from '../holdfast.errors.js';
import { type BootStores } from './boot-stores.js';
import { type StoreLocation } from './store-location.js';

const POLL_INTERVAL_MS = 100;
/** Well within the 5 s hook timeout of test runners. */
const PROCESS_WARNING_AFTER_MS = 1000;

/**
 * Opens a store, waiting up to `lockWaitMs` while another process or application has it locked. File watchers,
 * deployments and hot reload often start the new application while the old one is still finishing its jobs, and would
 * not restart it if it failed. An application in this process that never started is closed without waiting. None of
 * this happens between applications that share the directory, because neither locks the other out.
 * @throws StoreLockedError if the wait times out or this application holds the lock itself; any error of `open`
 */
export async function openWhenFree(
  open: () => Promise<JobStore>,
  location: StoreLocation,
  lockWaitMs: number,
  logger: Logger,
): Promise<JobStore> {
  const giveUpAtMs = realTime.monotonicMs() + lockWaitMs;
  const report = waitReporter(logger);
  for (;;) {
    // Read before opening, because the holder may release the location before the error is handled.
    const before = location.holders;
    location.take(false);
    try {
      const store = await open();
      location.take(true);
      return store;
    } catch (error) {
      const ours = before.length > 0 ? before : location.holders;
      location.release();
      if (!(error instanceof StoreLockedError)) throw error;
      const isOurs = error.holderPid === process.pid;
      if (isOurs && ours.length === 0) throw error;
      if (isOurs && (await releaseNotStarted(ours, error.directory))) {
        logger.warn(
          `Closed ${error.directory}, which was left open by an application in this process that never started.`,
        );
        continue;
      }
      if (realTime.monotonicMs() >= giveUpAtMs) throw error;
      report(describeWait(error, isOurs, lockWaitMs));
      await new Promise((resolve) => realTime.setTimeout(resolve, POLL_INTERVAL_MS));
    }
  }
}

/** @returns whether any of the applications had not started, and closed its stores */
async function releaseNotStarted(applications: readonly BootStores[], directory: string): Promise<boolean> {
  const error = new StoreTakenOverError(directory);
  return (await Promise.all(applications.map((stores) => stores.releaseIfNotStarted(error)))).includes(true);
}

/**
 * Logs the wait at once, and repeats it as a process warning if it lasts: Nest's testing logger drops warnings, and
 * `bufferLogs` holds them back until the boot is over.
 */
function waitReporter(logger: Logger): (message: string) => void {
  let warnAtMs: number | undefined;
  return (message) => {
    if (warnAtMs === undefined) {
      logger.warn(message);
      warnAtMs = realTime.monotonicMs() + PROCESS_WARNING_AFTER_MS;
    } else if (realTime.monotonicMs() >= warnAtMs) {
      const detail = 'In tests, import HoldfastTestingModule or give each store its own directory.';
      process.emitWarning(message, { type: 'HoldfastWarning', code: 'STORE_LOCKED', detail });
      warnAtMs = Number.POSITIVE_INFINITY;
    }
  };
}

function describeWait({ directory, holderPid }: StoreLockedError, isOurs: boolean, lockWaitMs: number): string {
  const other = holderPid === undefined ? 'another process' : `process ${holderPid}`;
  const holder = isOurs ? 'another application in this process' : other;
  return `${directory} is in use by ${holder}. Waiting up to ${lockWaitMs} ms for it to be released.`;
}
