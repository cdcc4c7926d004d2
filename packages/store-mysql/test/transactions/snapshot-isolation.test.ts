import { expect, it, onTestFinished } from 'vitest';
import { findTestDatabase, MysqlHarness, NO_DATABASE } from '../harness/test-database.js';

const database = await findTestDatabase();

it('an ack that snapshot isolation rolls back keeps its error code, and advises READ COMMITTED', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new MysqlHarness(database.url);
  onTestFinished(() => harness.close());
  const settings = await harness.query("show variables like 'innodb_snapshot_isolation'");
  context.skip(settings.length === 0, `${database.kind} ${database.version} has no innodb_snapshot_isolation`);
  const store = await harness.open();
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
  const leases = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  const ackAt = async (level) => {
    const { transaction } = await harness.begin();
    const begin = ['commit', 'set innodb_snapshot_isolation = on', `set transaction isolation level ${level}`, 'begin'];
    for (const text of [...begin, `select * from ${harness.schema}.queue`]) await transaction.run(text, []);
    await store.extend(leases);
    return store.ack(leases, { transaction });
  };
  await expect(ackAt('repeatable read')).rejects.toMatchObject({
    errno: 1020,
    message: expect.stringContaining('READ COMMITTED'),
  });
  expect(await ackAt('read committed')).toEqual(['ok']);
});

it('snapshot isolation does not roll back the repeat of a request that is newer than the snapshot', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new MysqlHarness(database.url);
  onTestFinished(() => harness.close());
  const settings = await harness.query("show variables like 'innodb_snapshot_isolation'");
  context.skip(settings.length === 0, `${database.kind} ${database.version} has no innodb_snapshot_isolation`);
  const store = await harness.open();
  const enqueue = ({ transaction }) =>
    store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }], { transaction, requestId: 'one' });
  const [first, repeat] = [await harness.begin(), await harness.begin()];
  for (const text of ['set innodb_snapshot_isolation = on', 'start transaction with consistent snapshot'])
    await repeat.transaction.run(text, []);
  const enqueued = await enqueue(first);
  await first.commit();
  expect(await enqueue(repeat)).toEqual(enqueued);
});
