import { type JobStore, StoreLockedError } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { openLogView } from '@holdfast/core/view';
import { CommandError } from '../command-error.js';
import { EXIT } from '../exit-code.js';
import { connectToApplication } from '../source/application-store.js';
import { databaseSource, KEEP_ALL } from '../source/guest-store.js';
import { openSource, ownerText } from '../source/open-source.js';
import { storePlace } from '../source/store-place.js';
import type { JobCommand } from './job-command-line.js';

/** The longest interval that a view accepts, so that a command sees a single snapshot of the log. */
const REREAD_MS = 3_600_000;

/** Opens the store of a job command. A directory that an application shares is used through that application. */
export async function openJobStore(command: JobCommand): Promise<JobStore> {
  if (storePlace(command.store) !== 'directory') return (await databaseSource(command.store, command.schema)).open();
  const directory = command.store;
  // Opening would create a store in a mistyped directory.
  openSource(directory).close();
  return isReadOnly(command) ? openForReading(directory) : openForWriting(directory);
}

function isReadOnly(command: JobCommand): boolean {
  return 'dryRun' in command ? command.dryRun : ['stats', 'jobs', 'export'].includes(command.name);
}

async function openForReading(directory: string): Promise<JobStore> {
  // The files are still readable if the owner does not respond, or if this user may not connect to it.
  const connected = await connectToApplication(directory).catch(() => undefined);
  const because = 'This command only reads.';
  return connected ?? openLogView({ directory, because, everyMs: REREAD_MS, retention: KEEP_ALL });
}

async function openForWriting(directory: string): Promise<JobStore> {
  try {
    return (await connectToApplication(directory)) ?? (await openLogStore({ directory, retention: KEEP_ALL }));
  } catch (cause) {
    if (!(cause instanceof StoreLockedError)) throw cause;
    // The application may have started between the two attempts.
    const connected = await connectToApplication(directory);
    if (connected !== undefined) return connected;
    const owner = ownerText({ certainty: 'sure', pid: cause.holderPid });
    const nextStep = "Nothing was changed. Use that application's dashboard or admin API, or stop it first.";
    throw new CommandError(EXIT.rejected, `Cannot change ${directory}: ${owner} and does not share it.`, nextStep, {
      cause,
    });
  }
}
