import { type JobStore, StoreLockedError } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { openLogKeepingFormat } from '@holdfast/core/internal';
import { openLogView, requireLog } from '@holdfast/core/internal/log-tools';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { ownerText } from '../terminal/format.js';
import { connectToApplication, failureOf, healthOf } from './application-store.js';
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

interface OpenedStore {
  readonly store: JobStore;
  /** Why the store is a view of a log's files, although an application shares that log. */
  readonly connectionError?: string;
}

/** Opens the command's store, runs `work` on it, and closes it. */
export async function runOnStore(
  command: StoreCommand<string>,
  access: Access,
  { out, err }: CommandContext,
  work: (store: JobStore, connectionError?: string) => Promise<ExitCode>,
): Promise<ExitCode> {
  const { store, connectionError } = await openStore(command, access);
  try {
    if (connectionError !== undefined) err.line(`${connectionError} Reading the log's files instead.`, 'warning');
    // A view warns if the store is sealed.
    if (store.capabilities.readOnly) for (const warning of store.health().warnings ?? []) err.line(warning, 'warning');
    await err.flush();
    const exitCode = await work(store, connectionError);
    await out.flush();
    return exitCode;
  } finally {
    await store.close();
  }
}

/** A directory that an application shares is used through that application. */
async function openStore({ store, schema }: StoreCommand<string>, access: Access): Promise<OpenedStore> {
  if (storePlace(store) !== 'directory') {
    if (access === 'read') return { store: await openDatabaseView(store, schema, ONLY_READS) };
    return { store: await (await databaseSource(store, schema)).open() };
  }
  // Opening would create a store in a mistyped directory.
  requireLog(store);
  return access === 'read' ? openForReading(store) : { store: await openForWriting(store) };
}

async function openForReading(directory: string): Promise<OpenedStore> {
  const openView = () => openLogView({ directory, because: ONLY_READS, everyMs: REREAD_MS, retention: KEEP_ALL });
  let connected: JobStore | undefined;
  try {
    connected = await connectToApplication(directory);
  } catch (error) {
    // The files are still readable if the owner does not respond, or if this user may not connect to it.
    const view = await openView();
    const store = storeView(view, { health: () => healthOf(view, failureOf(error)) });
    return { store, connectionError: (error as Error).message };
  }
  return { store: connected ?? (await openView()) };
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
