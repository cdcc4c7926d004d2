import { StoreFailedError, StoreOpenError } from '@holdfast/contract';
import { MoveRejectedError } from '@holdfast/contract/moving';
import { describe, expect, it } from 'vitest';
import type { DriverErrors } from '../connection/call-failure.js';
import { MoveFailures } from './move-failures.js';

const DRIVER: DriverErrors = {
  isRepeatable: () => false,
  isRefusal: (error) => error === REJECTED,
  isDiskFull: (error) => error === FULL,
  detailOf: (error) => `It said: ${String(error)}.`,
};
const [REJECTED, FULL, LOST] = [new Error('no such table'), new Error('disk full'), new Error('ECONNREFUSED')];

function failures(): MoveFailures {
  return new MoveFailures('db:1/app (schema s)', 'db:1/app', DRIVER);
}

async function responded(): Promise<MoveFailures> {
  const some = failures();
  await some.told(async () => {});
  return some;
}

const failing = (error: unknown) => async () => {
  throw error;
};

describe('MoveFailures', () => {
  it.each([
    ['thrown by the driver', LOST],
    ['wrapped in StoreFailedError', new StoreFailedError('unknown', 'no', { cause: LOST })],
    ['wrapped in StoreOpenError', new StoreOpenError('db:1/app', 'no', { cause: LOST })],
  ])('reports a connection error %s as an interruption only if the server responded earlier', async (_, error) => {
    await expect(failures().told(failing(error))).rejects.not.toMatchObject({ code: 'MOVE_INTERRUPTED' });
    await expect((await responded()).told(failing(error))).rejects.toMatchObject({
      code: 'MOVE_INTERRUPTED',
      message: 'The connection to db:1/app (schema s) was lost during the move. It said: Error: ECONNREFUSED.',
      cause: LOST,
    });
  });

  it('passes Holdfast errors through, and classifies a rejected statement and a full disk', async () => {
    const rejection = new MoveRejectedError('a', 'b', 'c');
    const some = await responded();
    await expect(some.told(failing(rejection))).rejects.toBe(rejection);
    await expect(some.told(failing(REJECTED))).rejects.toMatchObject({ code: 'STORE_OPEN_FAILED', cause: REJECTED });
    await expect(some.told(failing(FULL))).rejects.toMatchObject({ code: 'STORE_FULL' });
  });

  it('passes errors of the other store through a transaction, and classifies errors of the transaction itself', async () => {
    const some = await responded();
    const through = async (work: (held: string) => Promise<unknown>) => {
      try {
        return await work('held');
      } catch (error) {
        throw new StoreFailedError('rejected', 'wrapped', { cause: error });
      }
    };
    await expect(some.across(through, failing(FULL))).rejects.toBe(FULL);
    await expect(some.across(failing(LOST), async () => {})).rejects.toMatchObject({ code: 'MOVE_INTERRUPTED' });
    expect(await some.across(through, async (held) => held)).toBe('held');
  });
});
