import { setTimeout as pause } from 'node:timers/promises';
import { TcpProxy } from '@holdfast/store-tests';
import { PrivateCluster } from '../harness/private-cluster.js';
import { PostgresHarness } from '../harness/test-database.js';
import { endure, type OutageFigures } from './outage.js';

const OPTIONS = { retention: { completed: { count: 1_000_000 } }, sweepMs: 100, connectTimeoutMs: 1000 };
const KILLS = 5;
const KILL_MS = 100;

/** Terminates all connections of the application, several times. */
export async function allConnectionsKilled(url: string): Promise<OutageFigures> {
  return withHarness(url, async (harness) => {
    const named = new URL(url);
    named.searchParams.set('application_name', harness.schema);
    const app = await harness.open({ connectionString: named.href });
    const kill = 'select pg_terminate_backend(pid) from pg_stat_activity where application_name = $1';
    return endure(app, harness, async () => {
      for (let kills = 0; kills < KILLS; kills++) {
        await harness.query(kill, [harness.schema]);
        await pause(KILL_MS);
      }
    });
  });
}

/** Makes the server unreachable for a while, as a failover or a network fault would. */
export async function cutOff(url: string, forMs: number): Promise<OutageFigures> {
  const { proxy, url: through } = await TcpProxy.before(url, 5432);
  try {
    return await withHarness(url, async (harness) => {
      const app = await harness.open({ connectionString: through });
      return endure(app, harness, async () => {
        proxy.down();
        await pause(forMs);
        proxy.up();
      });
    });
  } finally {
    await proxy.close();
  }
}

/** Crashes and restarts a private server. Returns `undefined` if none can be started. */
export async function serverCrashed(downMs: number): Promise<OutageFigures | undefined> {
  const cluster = await PrivateCluster.start();
  if (cluster === undefined) return undefined;
  try {
    return await withHarness(cluster.url, async (harness) => {
      const app = await harness.open();
      return endure(app, harness, async () => {
        await cluster.down();
        await pause(downMs);
        await cluster.up();
      });
    });
  } finally {
    await cluster.close();
  }
}

async function withHarness(
  url: string,
  use: (harness: PostgresHarness) => Promise<OutageFigures>,
): Promise<OutageFigures> {
  const harness = new PostgresHarness(url, OPTIONS);
  try {
    return await use(harness);
  } finally {
    await harness.close();
  }
}
