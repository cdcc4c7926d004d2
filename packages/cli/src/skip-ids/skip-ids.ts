import { skipLogIds } from '@holdfast/core/internal/log-tools';
import type { CommandContext } from '../command-context.js';
import { CommandError, hasCode } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { storePlace } from '../source/store-place.js';

/** Keeps a restored store from reusing the ids and tokens that the original issued after the backup. */
export async function skipIds(
  { store, schema, json }: StoreCommand<'skip-ids'>,
  { out }: CommandContext,
): Promise<ExitCode> {
  if (storePlace(store) === 'directory') skipLogIds(store);
  else await skipInDatabase(store, schema).catch(reportPartialSkip);
  if (json) out.jsonLines({ skipped: true });
  else out.line('New job ids and tokens will skip those issued since the backup. You can start the application.');
  await out.flush();
  return EXIT.ok;
}

/** A restricted role skips job ids before it fails on another sequence. A driver's error keeps its usual advice. */
function reportPartialSkip(thrown: unknown): never {
  if (!hasCode(thrown, 'STORE_OPEN_FAILED') || thrown.cause !== undefined) throw thrown;
  throw new CommandError(EXIT.unreadable, thrown.message, 'No job was changed.', { cause: thrown });
}

async function skipInDatabase(url: string, schema: string | undefined): Promise<void> {
  const options = {
    connectionString: url.replace(/^mariadb:/i, 'mysql:'),
    ...(schema === undefined ? {} : { schema }),
  };
  if (storePlace(url) === 'postgres')
    await (await import('@holdfast/store-postgres/internal/moving')).skipPostgresIds(options);
  else await (await import('@holdfast/store-mysql/internal/moving')).skipMysqlIds(options);
}
