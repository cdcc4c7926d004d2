import { RELEASES } from './release.js';
import { MARIADB, POSTGRES, restoreDatabase, skipReason } from './restore-database.js';
import { restoreLog } from './restore-log.js';
import type { RestoredStore } from './restored-store.js';

/** What one release stored in one kind of store. */
interface Source {
  readonly name: string;
  /** Why its tests must be skipped, if they must. */
  readonly unavailable: string | undefined;
  restore(): Promise<RestoredStore>;
}

/** Every store of the releases whose expected data has this section. */
export function sourcesWith(section: 'features' | 'durable'): Promise<Source[]> {
  const releases = RELEASES.filter((release) => section in release.json<object>('log.expected.json'));
  return Promise.all(
    releases.flatMap((release) => [
      { name: `log data of ${release.name}`, unavailable: undefined, restore: () => restoreLog(release) },
      ...[POSTGRES, MARIADB].map(async (database) => ({
        name: `${database.name} data of ${release.name}`,
        unavailable: await skipReason(database),
        restore: () => restoreDatabase(database, release),
      })),
    ]),
  );
}
