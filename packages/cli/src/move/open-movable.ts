import type { MovableStore } from '@holdfast/contract/moving';
import { LogDirectory } from '@holdfast/core/internal/log-tools';
import type { CommandContext } from '../command-context.js';
import { storePlace } from '../source/store-place.js';

interface MovableOptions {
  /** The database schema. */
  readonly schema?: string;
  /** How many completed and cancelled jobs to read per queue from a log. `undefined` means all. */
  readonly keep?: number | undefined;
}

/** Opens the store for a database URL or a directory, runs `work` on it, and closes it. */
export async function withMovable<Result>(
  place: string,
  options: MovableOptions,
  context: CommandContext,
  work: (store: MovableStore) => Promise<Result>,
): Promise<Result> {
  const store = await openMovable(place, options, context);
  try {
    return await work(store);
  } finally {
    await store.close();
  }
}

async function openMovable(
  place: string,
  { schema, keep }: MovableOptions,
  { progress, now }: CommandContext,
): Promise<MovableStore> {
  const kind = storePlace(place);
  if (kind !== 'postgres' && kind !== 'mysql') return new LogDirectory({ directory: place, keep, progress, now });
  const options = { connectionString: place, ...(schema === undefined ? {} : { schema }) };
  if (kind === 'mysql') {
    const { movableMysqlStore } = await import('@holdfast/store-mysql/internal/moving');
    return movableMysqlStore(options);
  }
  const { movablePostgresStore } = await import('@holdfast/store-postgres/internal/moving');
  return movablePostgresStore(options);
}
