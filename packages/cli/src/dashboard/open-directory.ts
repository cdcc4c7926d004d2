import { type JobStore, StoreLockedError, StoreOpenError } from '@holdfast/contract';
import { openLogKeepingFormat } from '@holdfast/core/internal';
import { findLiveOwner, isShared, openLogView, requireLog, sealedLogNotice } from '@holdfast/core/internal/log-tools';
import { CommandError } from '../command-error.js';
import { EXIT } from '../exit-code.js';
import { connectToApplication, failureOf } from '../source/application-store.js';
import { GUEST_OPTIONS } from '../source/guest-store.js';
import type { DashboardCommand } from './dashboard-command.js';
import { type DirectoryStores, type FollowOptions, followApplication } from './following-store.js';
import { READ_ONLY_FLAG, readOnlyNotice } from './read-only-notice.js';

const OWNED =
  'This process owns the log until an application that shares it starts. An application that needs exclusive access ' +
  'cannot open it until you stop the dashboard. No jobs are run.';
const CONNECTED = 'Connected to the running application. Actions take effect immediately. This process runs no jobs.';

/** Opens a directory for the dashboard. `notify` receives a line whenever the way of using it changes later. */
export async function openDirectory(
  { store: directory, readOnly }: DashboardCommand,
  notify: (notice: string) => void,
): Promise<{ readonly store: JobStore; readonly notice: string }> {
  // Check first, because opening would create a store in a mistyped directory.
  requireLog(directory);
  if (readOnly || sealedLogNotice(directory) !== undefined) {
    const store = await openView(directory, READ_ONLY_FLAG);
    return { store, notice: readOnlyNotice(store) };
  }
  const { failure, ...initial } = await openInitial(directory);
  let lastError: string | undefined;
  const store = followApplication({
    initial,
    failure,
    connect: () => connectToApplication(directory),
    isShared: () => isShared(directory),
    async openView(reason) {
      const view = await openView(directory, unavailable(reason));
      notify(readOnlyNotice(view));
      return view;
    },
    onConnected: () => notify(CONNECTED),
    onError(error) {
      if (messageOf(error) !== lastError) notify(messageOf(error));
      lastError = messageOf(error);
    },
  });
  if (initial.view !== undefined) return { store, notice: readOnlyNotice(initial.view) };
  return { store, notice: initial.owned === undefined ? CONNECTED : OWNED };
}

async function openInitial(directory: string): Promise<DirectoryStores & Pick<FollowOptions, 'failure'>> {
  try {
    const connected = await connectToApplication(directory);
    if (connected !== undefined) return { connected };
  } catch (error) {
    return { view: await openView(directory, unavailable(messageOf(error))), failure: failureOf(error) };
  }
  const owner = findLiveOwner(directory);
  if (owner?.certainty === 'sure') return { view: await openView(directory, heldBy(owner.pid)) };
  try {
    return { owned: await openLogKeepingFormat({ directory, shared: true, ...GUEST_OPTIONS }) };
  } catch (error) {
    if (error instanceof StoreLockedError) return { view: await openView(directory, heldBy(error.holderPid)) };
    throw error instanceof StoreOpenError ? cannotOwn(error) : error;
  }
}

/** The disk may be full or read-only, or the directory may belong to another user. The jobs can still be viewed. */
function cannotOwn(cause: StoreOpenError): CommandError {
  const nextStep = 'Use --read-only to view the jobs without writing to the directory.';
  return new CommandError(EXIT.unreadable, cause.message, nextStep, { cause });
}

function heldBy(pid: number | undefined): string {
  return (
    `${pid === undefined ? 'Another process' : `Process ${pid}`} had the log open when the dashboard started, and ` +
    "did not share it. To make changes, use that application's dashboard, or stop it and restart this command."
  );
}

function unavailable(failure = ''): string {
  return `The application is unavailable. Actions work again when it is back. ${failure}`.trimEnd();
}

function openView(directory: string, why: string): Promise<JobStore> {
  return openLogView({ directory, because: `${why} The log is checked for changes every 5 seconds.` });
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
