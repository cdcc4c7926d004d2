import type { JobStore } from '@holdfast/contract';
import { StoreLockedError, StoreOpenError } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { openLogView } from '@holdfast/core/view';
import { CommandError } from '../command-error.js';
import type { DashboardCommand } from '../command-line.js';
import { EXIT } from '../exit-code.js';
import { databaseSource, KEEP_ALL } from '../source/guest-store.js';
import { findLiveOwner, type LiveOwner, openSource } from '../source/open-source.js';
import { storePlace } from '../source/store-place.js';

/** An open store, with a notice about how it was opened. */
export interface OpenedStore {
  readonly store: JobStore;
  /** Never contains a password. */
  readonly location: string;
  /** Printed in the terminal at startup. */
  readonly notice: string;
}

/** @throws CommandError, or the store's own errors */
export async function openStore(command: DashboardCommand): Promise<OpenedStore> {
  return storePlace(command.store) === 'directory' ? openDirectory(command) : openDatabase(command);
}

async function openDirectory({ store: directory, readOnly }: DashboardCommand): Promise<OpenedStore> {
  // Check first, because opening would create a store in a mistyped directory.
  openSource(directory).close();
  if (readOnly)
    return openView(
      directory,
      'The dashboard was started with --read-only. To make changes, restart it without that option.',
    );
  const owner = findLiveOwner(directory);
  if (owner?.certainty === 'sure') return openHeld(directory, owner);
  try {
    return await openOwned(directory);
  } catch (error) {
    if (error instanceof StoreLockedError) return openHeld(directory, { certainty: 'sure', pid: error.holderPid });
    throw error instanceof StoreOpenError ? cannotOwn(error) : error;
  }
}

/** The disk may be full or read-only, or the directory may belong to another user. The jobs can still be viewed. */
function cannotOwn(cause: StoreOpenError): CommandError {
  const nextStep = 'Use --read-only to view the jobs without writing to the directory.';
  return new CommandError(EXIT.unreadable, cause.message, nextStep, { cause });
}

async function openOwned(directory: string): Promise<OpenedStore> {
  const store = await openLogStore({ directory, retention: KEEP_ALL });
  const notice =
    'This process owns the log, so no application can open it until you stop the dashboard. No jobs are run.';
  return { store, location: directory, notice };
}

function openHeld(directory: string, owner: LiveOwner): Promise<OpenedStore> {
  const who = owner.pid === undefined ? 'Another process' : `Process ${owner.pid}`;
  const why = `${who} had the log open when the dashboard started.`;
  return openView(
    directory,
    `${why} To make changes, use that application's dashboard, or stop it and restart this command.`,
  );
}

async function openView(directory: string, why: string): Promise<OpenedStore> {
  const because = `${why} The log is checked for changes every 5 seconds.`;
  const store = await openLogView({ directory, because });
  return {
    store,
    location: directory,
    notice: `Read-only: all actions are rejected, and nothing is written. ${because}`,
  };
}

const DATABASE_NOTICE =
  'Actions take effect in the database, which the application can keep using. This process runs no jobs.';

async function openDatabase(command: DashboardCommand): Promise<OpenedStore> {
  const source = await databaseSource(command.store, command.schema);
  const store = await source.open();
  // The storage report only adds the schema to the location, so a failure is ignored.
  const { location } = await store.storage().catch(() => source);
  return { store, location, notice: DATABASE_NOTICE };
}
