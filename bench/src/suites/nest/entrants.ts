import { join } from 'node:path';
import type { Entrant, RedisDurability } from '../../peers/entrant.js';
import { holdfastLog, holdfastPostgres } from '../../peers/queues/holdfast.js';
import { packageVersion } from '../../peers/queues/package-version.js';
import { database } from '../../runner/databases.js';

/* Each application is imported on demand, so that a process loads only the one that it measures. */

const nestOnLog: Entrant = {
  ...inNest(holdfastLog),
  async open({ directory }) {
    const { startHoldfastApp } = await import('./apps/holdfast-app.js');
    const { logStore } = await import('@holdfast/nestjs');
    const app = await startHoldfastApp(logStore({ directory: join(directory, 'log') }));
    return { ...app, version: packageVersion('@holdfast/nestjs') };
  },
};

const nestOnPostgres: Entrant = {
  ...inNest(holdfastPostgres),
  async open({ server }) {
    const { startHoldfastApp } = await import('./apps/holdfast-app.js');
    const { postgresStore } = await import('@holdfast/store-postgres');
    const app = await startHoldfastApp(postgresStore({ connectionString: server!.url! }));
    return { ...app, version: await database('postgres', server!.url!).version() };
  },
};

const bullmqOnPostgres: Entrant = {
  ...nestOnPostgres,
  name: 'nest-bullmq-postgres',
  title: 'BullMQ, PostgreSQL',
  drainJobs: 2000,
  async open({ server }) {
    const { startBullmqApp } = await import('./apps/bullmq-app.js');
    const { selectPostgresBackend } = await import('./apps/bullmq-postgres.js');
    // It keeps every completed job, as by default. With a limit, this backend sorts the kept jobs on each completion.
    const app = await startBullmqApp(selectPostgresBackend(server!.url!), false);
    return { ...app, version: ['@nestjs/bullmq', 'bullmq', 'pg'].map(packageVersion).join(', ') };
  },
};

const onAlways = bullmqOnRedis('always', 'every job');
const onEverySecond = bullmqOnRedis('everysec', 'all but the last second or so');

export const NEST_ENTRANTS = [nestOnLog, nestOnPostgres, bullmqOnPostgres, onAlways, onEverySecond];

/** Each store is compared with the BullMQ backend that its users would otherwise choose. */
export const PAIRS = [
  { title: 'Log ÷ Redis `always`', own: nestOnLog, peer: onAlways },
  { title: 'Log ÷ Redis `everysec`', own: nestOnLog, peer: onEverySecond },
  { title: 'Both on PostgreSQL', own: nestOnPostgres, peer: bullmqOnPostgres },
];

function bullmqOnRedis(appendFsync: RedisDurability, afterPowerCut: string): Entrant {
  return {
    name: `nest-bullmq-${appendFsync}`,
    title: `BullMQ, Redis AOF ${appendFsync}`,
    server: { kind: 'redis', appendFsync },
    afterPowerCut,
    drainJobs: 20_000,
    async open({ server }) {
      const { startBullmqApp } = await import('./apps/bullmq-app.js');
      const app = await startBullmqApp({ host: '127.0.0.1', port: server!.port });
      return { ...app, version: ['@nestjs/bullmq', 'bullmq', 'ioredis'].map(packageVersion).join(', ') };
    },
  };
}

/** Keeps the plain queue's title, server and durability. The settings are those in ./apps. */
function inNest(plain: Entrant): Entrant {
  return { ...plain, name: `nest-${plain.name}` };
}
