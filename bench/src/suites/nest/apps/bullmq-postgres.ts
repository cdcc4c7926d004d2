import { type ConnectionOptions, createPostgresBackend, setDefaultBackendFactory } from 'bullmq';

/** BullMQ advises a pool that suits the concurrency. On two cores, a larger one than this is no faster. */
const POOL_SIZE = 30;

/**
 * Makes PostgreSQL the backend of every BullMQ queue in this process, because `@nestjs/bullmq` has no option for it.
 * Follows https://docs.bullmq.io/guide/postgresql.
 * @returns the `connection` for `BullModule.forRoot`, whose type describes only Redis
 */
export function selectPostgresBackend(connectionString: string, schema = 'bullmq'): ConnectionOptions {
  setDefaultBackendFactory(createPostgresBackend);
  // The pool keeps its connections while other applications take their turns, so that reconnecting is not timed.
  return { connectionString, schema, migrate: true, idleTimeoutMillis: 0, max: POOL_SIZE } as ConnectionOptions;
}
