import { StoreOpenError } from '@holdfast/contract';
import { beforeEach, expect, it, vi } from 'vitest';
import { databaseSource } from './guest-store.js';

const DATABASE_URL = 'postgres://127.0.0.1/shop';
const STORE = { kind: 'postgres' };

const open = vi.hoisted(() => vi.fn<(session: boolean) => Promise<unknown>>());
vi.mock('@holdfast/store-postgres', () => ({
  postgresStore: ({ session = true }) => ({ location: 'shop', open: () => open(session) }),
}));

beforeEach(() => void open.mockReset().mockResolvedValue(STORE));

it('connects without a session behind a transaction pooler', async () => {
  open.mockRejectedValueOnce(
    new StoreOpenError('shop', 'its connections are shared.', { reason: 'transactionPooler' }),
  );
  expect(await (await databaseSource(DATABASE_URL, undefined)).open()).toBe(STORE);
  expect(open.mock.calls).toEqual([[true], [false]]);
});

it('does not retry after any other error', async () => {
  open.mockRejectedValueOnce(new StoreOpenError('shop', 'the password was rejected.'));
  await expect((await databaseSource(DATABASE_URL, undefined)).open()).rejects.toThrow('the password');
  expect(open).toHaveBeenCalledOnce();
});
