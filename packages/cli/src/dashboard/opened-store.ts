import type { JobStore } from '@holdfast/contract';
import { hasCode } from '../command-error.js';
import { databaseSource, openDatabaseView } from '../source/guest-store.js';
import { storePlace } from '../source/store-place.js';
import type { DashboardCommand } from './dashboard-command.js';
import { openDirectory } from './open-directory.js';
import { READ_ONLY_FLAG, readOnlyNotice } from './read-only-notice.js';

/** An open store, with a notice about how it was opened. */
export interface OpenedStore {
  readonly store: JobStore;
  /** Never contains a password. */
  readonly location: string;
  /** Printed in the terminal at startup. */
  readonly notice: string;
}

/**
 * @param notify receives later notices
 * @throws CommandError, or the store's own errors
 */
export async function openStore(command: DashboardCommand, notify: (notice: string) => void): Promise<OpenedStore> {
  if (storePlace(command.store) !== 'directory') return openDatabase(command);
  return { ...(await openDirectory(command, notify)), location: command.store };
}

const DATABASE_NOTICE =
  'Actions take effect in the database, which the application can keep using. This process runs no jobs.';

async function openDatabase({ store: url, schema, readOnly }: DashboardCommand): Promise<OpenedStore> {
  const source = await databaseSource(url, schema);
  const openView = () => openDatabaseView(url, schema, READ_ONLY_FLAG);
  const viewIfSealed = (error: unknown) => (hasCode(error, 'STORE_SEALED') ? openView() : Promise.reject(error));
  const store = await (readOnly ? openView() : source.open().catch(viewIfSealed));
  // The storage report only adds the schema to the location, so a failure is ignored.
  const { location } = await store.storage().catch(() => source);
  return { store, location, notice: store.capabilities.readOnly ? readOnlyNotice(store) : DATABASE_NOTICE };
}
