import { expect, it, vi } from 'vitest';
import type { Queries } from '../statements.js';
import { DatabaseIdentity } from './database-identity.js';

function server(identity: string) {
  return { run: vi.fn().mockResolvedValue([{ identity }]) } satisfies Queries;
}

async function openedOnOldServer() {
  const pool = server('old');
  const identity = new DatabaseIdentity({ transaction: (work) => work(pool) }, 'db:5432/shop');
  await identity.read();
  pool.run.mockClear().mockResolvedValue([{ identity: 'new' }]);
  return { pool, identity };
}

it('learns of a new server from the session, without taking a pool connection', async () => {
  const { pool, identity } = await openedOnOldServer();
  const session = server('new');
  await identity.confirm('new', session);
  await identity.confirm('new', session);
  expect(session.run).toHaveBeenCalledOnce();
  expect(pool.run).not.toHaveBeenCalled();
});

it.each([
  ['is absent', undefined],
  ['was lost', { run: () => Promise.reject(new Error('lost')) }],
  ['is still on the old server', server('old')],
])('asks the pool if the session %s', async (_, session) => {
  const { identity } = await openedOnOldServer();
  await identity.confirm('new', session);
  expect(identity.known).toBe('new');
});

it('rejects the old server once the store has noticed a failover', async () => {
  const { identity } = await openedOnOldServer();
  identity.refresh();
  await expect(identity.confirm('old', undefined)).rejects.toThrow('than the store (db:5432/shop)');
});
