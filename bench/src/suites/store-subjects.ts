import { redisCommand, startRedis } from '../peers/servers/redis-server.js';
import { chosenDatabases, type Database } from '../runner/databases.js';
import { progress, type SuiteContext } from '../runner/suite.js';
import type { StoreLocation } from '../runner/temporary-store.js';

export interface Subject<Location = StoreLocation> {
  /** For `--only`. */
  readonly name: string;
  readonly title: string;
  readonly location: Location;
}

/** The log store, and the SQL stores whose URL is not "none". */
export async function storeSubjects(
  urls: Readonly<Record<Database['kind'], string>>,
  context: SuiteContext,
): Promise<Subject[]> {
  const directory = context.temporaryDirectory();
  const subjects: Subject[] = [{ name: 'log', title: 'Log store', location: { kind: 'log', directory } }];
  for (const { kind, url, version } of chosenDatabases(urls)) {
    subjects.push({ name: kind, title: await version(), location: { kind, url } });
  }
  return subjects;
}

/** Runs `use` with a Redis server for BullMQ that syncs every write. The port is `null` if Redis is not installed. */
export async function withRedis<Result>(context: SuiteContext, use: (port: number | null) => Result): Promise<Result> {
  if (redisCommand() === undefined) {
    progress('Skipping BullMQ: redis-server was not found. Install it, or set REDIS_SERVER.');
    return use(null);
  }
  const redis = await startRedis(context.temporaryDirectory(), 'always');
  try {
    return await use(redis.port);
  } finally {
    await redis.end();
  }
}
