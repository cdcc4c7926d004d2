import { TcpProxy } from '@holdfast/store-tests';
import { checkFailover, checkFailoverOfWorker, type Rewind } from '@holdfast/store-tests/suites';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { skipMysqlIds } from '../../src/moving.js';
import { NO_SERVER, PrivateServer } from '../harness/private-server.js';
import { MysqlHarness } from '../harness/test-database.js';

const PRIMARY = ['--server-id=1', '--log-bin=binlog', '--sync-binlog=1'];

const [primary, replica] = await Promise.all([PrivateServer.create(), PrivateServer.create()]);
beforeAll(async () => {
  await Promise.all([primary?.start(...PRIMARY), replica?.start('--server-id=2')]);
});
afterAll(() => Promise.all([primary?.close(), replica?.close()]));

interface Setup {
  readonly primary: PrivateServer;
  readonly replica: PrivateServer;
  readonly proxy: TcpProxy;
  readonly harness: MysqlHarness;
}

function test(name: string, run: (setup: Setup) => Promise<void>): void {
  it(name, async (context) => {
    if (primary === undefined || replica === undefined) return context.skip(NO_SERVER);
    const { proxy, url } = await TcpProxy.before(`mysql://root@127.0.0.1:${primary.port}/mysql`, 3306);
    const harness = new MysqlHarness(url);
    try {
      await run({ primary, replica, proxy, harness });
    } finally {
      await harness.close();
      await proxy.close();
    }
  });
}

/** The replica replays the binary log up to a position, which is also how a point-in-time restore works. */
async function laggingReplica({ primary, replica, proxy }: Setup): Promise<Rewind> {
  const position = async () => (await primary.query<{ File: string; Position: number }>('show master status'))[0]!;
  const start = await position();
  await replica.query(`
    change master to master_host = '127.0.0.1', master_port = ${primary.port}, master_user = 'root',
      master_log_file = '${start.File}', master_log_pos = ${start.Position};
    start slave`);
  return {
    async copy() {
      const { File, Position } = await position();
      const [row] = await replica.query<{ events: number }>(`select master_pos_wait('${File}', ${Position}) as events`);
      expect(row?.events).toBeGreaterThanOrEqual(0);
      await replica.query('stop slave');
    },
    async replace() {
      await replica.query('reset slave all');
      proxy.redirect(replica.port);
    },
  };
}

test('reuses no id or token on a promoted replica', async (setup) =>
  checkFailover(setup.harness, await laggingReplica(setup)));

test('keeps workers and listeners going on a promoted replica', async (setup) =>
  checkFailoverOfWorker(setup.harness, await laggingReplica(setup)));

function restoredDump({ primary, harness }: Setup, afterwards: () => Promise<void>): Rewind {
  let dump: string;
  return {
    async copy() {
      dump = await primary.dump(harness.schema);
    },
    replace: () => primary.query(dump).then(afterwards),
  };
}

test('reuses no id or token after a restore that restarts the same server', (setup) =>
  checkFailover(
    setup.harness,
    restoredDump(setup, () => setup.primary.start(...PRIMARY)),
  ));

test('reuses no id or token after a restore on the running server, followed by skip-ids', (setup) => {
  const { url: connectionString, schema } = setup.harness;
  return checkFailover(
    setup.harness,
    restoredDump(setup, () => skipMysqlIds({ connectionString, schema })),
  );
});
