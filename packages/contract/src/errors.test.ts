import { describe, expect, it } from 'vitest';
import {
  HoldfastError,
  InvalidArgumentError,
  InvalidJobError,
  LogCorruptError,
  StoreFailedError,
  StoreFullError,
  StoreLockedError,
} from './errors.js';
import { PayloadNotJsonError } from './payload-errors.js';

describe('errors', () => {
  it('suggest draining or removing jobs only if that frees disk space', () => {
    expect(new StoreFullError('/data', 4711).detail).toContain('let workers catch up, or remove jobs');
    expect(new StoreFullError('db.example', undefined).detail).not.toContain('remove jobs');
  });

  it('are named after their class and extend HoldfastError', () => {
    const error = new InvalidJobError(3, 'priority', 'must be 0 or more, but received -1');
    expect(error).toBeInstanceOf(HoldfastError);
    expect(error.name).toBe('InvalidJobError');
    expect(error.code).toBe('INVALID_JOB');
    expect(error).toMatchObject({ index: 3, field: 'priority', outcome: 'rejected' });
    expect(error.message).toContain('Job 3');
    expect(error.message).toContain('Nothing was stored');
  });

  it('say whether the call may have been applied', () => {
    expect(new StoreFailedError('unknown', 'The disk failed.').message).toContain('may or may not');
    expect(new StoreFailedError('rejected', 'The disk failed.').message).toContain('was not applied');
  });

  it('keep the cause', () => {
    const cause = new Error('EIO');
    expect(new StoreFailedError('unknown', 'fdatasync failed.', { cause }).cause).toBe(cause);
  });

  it('keep a complete message for an argument unchanged', () => {
    expect(new InvalidArgumentError('client', 'client is a pool.')).toMatchObject({
      code: 'INVALID_ARGUMENT',
      argument: 'client',
      message: 'client is a pool.',
    });
  });

  it('include the invalid value, truncated if it is long', () => {
    const error = new InvalidArgumentError('queue', 'x'.repeat(1_000_000), 'at most 100 bytes');
    expect(error.message.length).toBeLessThan(300);
    expect(new InvalidArgumentError('limit', Number.NaN, '1 or more').message).toContain('NaN');
    expect(new InvalidArgumentError('limit', null, '1 or more').message).toContain('null');
    expect(new InvalidArgumentError('limit', Object.create(null), '1 or more').message).toContain('object');
  });

  it('name the location and the next step', () => {
    expect(new StoreLockedError('/data/queue', 4711).message).toMatch(/\/data\/queue.*4711.*Stop that process/s);
    expect(new StoreLockedError('/data/queue', undefined).message).toContain('another process');
    expect(new LogCorruptError('a.segment', 4096, 'a header').message).toMatch(
      /a\.segment.*4096.*Nothing was changed/s,
    );
    expect(new PayloadNotJsonError('payload.at', 'is a BigInt').message).toContain('payload.at');
  });
});

describe('instanceof', () => {
  it('recognizes the errors of a second copy of the package, by their classes', async () => {
    const other = await import('./errors.js?copy');
    expect(other.HoldfastError).not.toBe(HoldfastError);
    class DiskFailed extends other.StoreFailedError {}
    const error = new DiskFailed('unknown', 'The disk failed.');
    const classes = [HoldfastError, StoreFailedError, StoreFullError, class Own extends StoreFailedError {}];
    expect(classes.map((type) => error instanceof type)).toEqual([true, true, false, false]);
  });

  it('does not confuse classes that only share a name', () => {
    const [One, Other] = [1, 2].map(() => class Declined extends StoreFailedError {});
    expect(new One('unknown', '') instanceof Other).toBe(false);
    const { StoreFailedError: LookAlike } = { StoreFailedError: class extends Error {} };
    const values = [Object.assign(new LookAlike(), { code: 'STORE_FAILED' }), Object.create(null), 'text', null];
    expect(values.filter((value) => value instanceof StoreFailedError)).toEqual([]);
  });
});
