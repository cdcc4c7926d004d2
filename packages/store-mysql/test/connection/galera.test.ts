import { existsSync } from 'node:fs';
import { freePort } from '@holdfast/store-tests';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openMysqlStore } from '../../src/index.js';
import { NO_SERVER, PrivateServer } from '../harness/private-server.js';

const PROVIDER = '/usr/lib/galera/libgalera_smm.so';

it('warns at startup only if the server is a Galera node', async (context) => {
  context.skip(!existsSync(PROVIDER), `Galera is not installed at ${PROVIDER}`);
  const server = await PrivateServer.create();
  if (server === undefined) return context.skip(NO_SERVER);
  onTestFinished(() => server.close());
  const logger = { log() {}, warn: vi.fn() };
  const options = { connectionString: `mysql://root@127.0.0.1:${server.port}/`, logger };

  await server.start(
    '--wsrep-on',
    `--wsrep-provider=${PROVIDER}`,
    `--wsrep-provider-options=gmcast.listen_addr=tcp://127.0.0.1:${await freePort()};gcache.size=8M`,
    '--wsrep-cluster-address=gcomm://',
    '--wsrep-node-address=127.0.0.1',
    '--binlog-format=ROW',
  );
  await expect
    .poll(() => server.query("show status like 'wsrep_ready'"), { timeout: 30_000 })
    .toMatchObject([{ Value: 'ON' }]);
  await (await openMysqlStore(options)).close();
  expect(logger.warn.mock.calls).toEqual([[expect.stringMatching(/Galera.*the same node/)]]);

  logger.warn.mockClear();
  await server.start();
  await (await openMysqlStore(options)).close();
  expect(logger.warn).not.toHaveBeenCalled();
});
