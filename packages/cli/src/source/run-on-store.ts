import { type JobStore, StoreLockedError } from '@holdfast/contract';
import { openLogKeepingFormat } from '@holdfast/core/internal';
import { openLogView, requireLog } from '@holdfast/core/internal/log-tools';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { ownerText } from '../terminal/format.js';
import { connectToApplication } from './application-store.js';
import { databaseSource, GUEST_OPTIONS, KEEP_ALL, openDatabaseView } from './guest-store.js';
import { storePlace } from './store-place.js';

export interface StoreCommand<Name extends string> {
  readonly name: Name;
  /** A directory or a database URL. */
  readonly store: string;
  readonly schema?: string;
  readonly json: boolean;
}

/** The longest interval that a view accepts, so that a command sees a single snapshot of the log. */
const REREAD_MS = 3_600_000;
const ONLY_READS = 'This command only reads.';

type Access = 'read' | 'write';

/** Opens the command's store, runs `work` on it, and closes it. */
export async function runOnStore(
  command: StoreCommand<string>,
  access: Access,
  { out, err }: CommandContext,
  work: (store: JobStore) => Promise<ExitCode>,
): Promise<ExitCode> {
  const store = await openStore(command, access);
  try {
    // A view warns if the store is sealed.
    if (store.capabilities.readOnly) for (const warning of store.health().warnings ?? []) err.line(warning, 'warning');
    await err.flush();
    const exitCode = await work(store);
    await out.flush();
    return exitCode;
  } finally {
    await store.close();
  }
}

/** A directory that an application shares is used through that application. */
async function openStore({ store, schema }: StoreCommand<string>, access: Access): Promise<JobStore> {
  if (storePlace(store) !== 'directory') {
    return access === 'read'
      ? openDatabaseView(store, schema, ONLY_READS)
      : (await databaseSource(store, schema)).open();
  }
  // Opening would create a store in a mistyped directory.
  requireLog(store);
  return access === 'read' ? openForReading(store) : openForWriting(store);
}

async function openForReading(directory: string): Promise<JobStore> {
  // The files are still readable if the owner does not respond, or if this user may not connect to it.
  const connected = await connectToApplication(directory).catch(() => undefined);
  return connected ?? openLogView({ directory, because: ONLY_READS, everyMs: REREAD_MS, retention: KEEP_ALL });
}

async function openForWriting(directory: string): Promise<JobStore> {
  try {
    return (await connectToApplication(directory)) ?? (await openLogKeepingFormat({ directory, ...GUEST_OPTIONS }));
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
