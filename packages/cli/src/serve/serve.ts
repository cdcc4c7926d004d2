import type { JobStore } from '@holdfast/contract';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { openLogStore, startHistory } from '@holdfast/core';
import { logHealth } from '@holdfast/core/internal';
import { describeAddresses, startGateway } from '@holdfast/gateway/internal';
import type { CommandContext } from '../command-context.js';
import { databaseSource } from '../source/guest-store.js';
import { storePlace, withoutPasswords } from '../source/store-place.js';
import { optionError, type ServeFlags, type StoreSettings, serveOptions } from './serve-options.js';

interface ServeCommand extends ServeFlags {
  /** A directory or a database URL. */
  readonly store: string;
  readonly schema?: string;
  readonly json: boolean;
}

/** Runs a gateway until a termination signal arrives. Only its addresses are written to standard output. */
export async function serve(command: ServeCommand, context: CommandContext): Promise<void> {
  const { out, env } = context;
  const { gateway: options, store: settings, historyMaxAgeMs: maxAgeMs } = serveOptions(command, env);
  // Handle signals before opening the store, so that it is always closed cleanly.
  const stopped = context.stopped();
  const store = await openStore(command, settings, context);
  logProblems(store, context);
  const history = startHistory({ store, ...(maxAgeMs && { maxAgeMs }) });
  const services: { close(): Promise<void> }[] = [history, store];
  try {
    const gateway = await startGateway(options, { store });
    services.unshift(gateway);
    if (command.json) out.json(gateway.addresses);
    else out.line(`Serving ${describeAddresses(gateway.addresses)} (press Ctrl-C to stop)`);
    await out.flush();
    await stopped;
  } catch (error) {
    throw optionError(error, command);
  } finally {
    for (const service of services) await service.close();
  }
}

/** Unlike other commands, this one opens the store as an application does, so the stored retention applies. */
async function openStore(
  { store, schema, config }: ServeCommand,
  { backup, ...settings }: StoreSettings,
  { err }: CommandContext,
): Promise<JobStore> {
  const warnOfIgnored = (option: string, reason: string): Promise<void> => {
    err.line(`"${option}" in ${config} is ignored, because it applies only to ${reason}.`, 'warning');
    return err.flush();
  };
  if (storePlace(store) !== 'directory') {
    if (backup !== undefined) await warnOfIgnored('backup', "a log. Use your database's own backups");
    return (await databaseSource(store, schema, settings)).open();
  }
  const { retention, migrate, acceptDataLoss = false } = settings;
  if (migrate !== undefined) await warnOfIgnored('migrate', 'a database');
  return openLogStore({ directory: store, shared: true, backup, acceptDataLoss, ...(retention && { retention }) });
}

function logProblems(store: JobStore, { err }: CommandContext): void {
  const log = (line: string): void => {
    err.line(withoutPasswords(line));
    // An unwritable terminal must not stop the server.
    err.flush().catch(() => {});
  };
  backgroundTasksOf(store).logger = { log, warn: log, error: log };
  logHealth(store, { log, warn: log, error: log });
}
