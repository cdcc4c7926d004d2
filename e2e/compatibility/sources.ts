import { RELEASES, type Release } from './release.js';
import { MARIADB, POSTGRES, restoreDatabase, skipReason } from './restore-database.js';
import { restoreBackup, restoreLog } from './restore-log.js';
import type { RestoredStore } from './restored-store.js';

/** What one release stored in one kind of store. */
export interface Source {
  readonly name: string;
  readonly release: Release;
  /** Why its tests must be skipped, if they must. */
  readonly unavailable: string | undefined;
  restore(): Promise<RestoredStore>;
}

/**
 * Every store and backup of the releases whose expected data has this section. The latest release has every kind of
 * data, so only the jobs of earlier ones are tested outside the release suite.
 */
export function sourcesWith(
  section: 'jobs' | 'features' | 'durable' | 'facts' | 'streams' | 'longStream',
): Promise<Source[]> {
  const isFull = section === 'jobs' || process.env.HOLDFAST_TEST_FULL === '1';
  const releases = RELEASES.slice(isFull ? 0 : -1).filter((release) => release.has(section));
  return Promise.all(
    releases.flatMap((release) => [
      { name: `log data of ${release.name}`, release, unavailable: undefined, restore: () => restoreLog(release) },
      ...(release.has('backupPointMs')
        ? [
            {
              name: `restored backup of ${release.name}`,
              release,
              unavailable: undefined,
              restore: () => restoreBackup(release),
            },
          ]
        : []),
      ...[POSTGRES, MARIADB].map(async (database) => ({
        name: `${database.name} data of ${release.name}`,
        release,
        unavailable: await skipReason(database),
        restore: () => restoreDatabase(database, release),
      })),
    ]),
  );
}
