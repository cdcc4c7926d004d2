import type { FailItem, Payload } from '@holdfast/contract';
import { describe, expect, it } from 'vitest';
import { LIMITS } from '../../bounds.js';
import { formatId, formatToken, makeToken } from '../../identity.js';
import { readAckBatch, readFailBatch } from '../../protocol/settle-batch.js';
import { AckBatching, ExtendBatching, FailBatching, ReleaseBatching } from './settle-batching.js';

const storeTag = () => 'abcde';
const LEASE = { id: formatId('abcde', 7), token: formatToken(makeToken(1, 9)) };
const ERROR = { class: 'Error', message: 'no' };

/** Simulates a caller without type checking. */
function untyped<Value>(value: unknown): Value {
  return value as Value;
}

function failItem(error: FailItem['error'], next: unknown): FailItem {
  // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
  return { ...LEASE, error, then: untyped<FailItem['then']>(next) };
}

describe('ids and tokens', () => {
  it('are sent as numbers, and as 0 if they belong to another store', () => {
    const batching = new AckBatching(storeTag);
    batching.append(LEASE, 0);
    batching.append({ id: formatId('other', 7), token: 'x' }, 1);
    expect(readAckBatch(batching.take().args)).toMatchObject([
      { id: 7, token: makeToken(1, 9) },
      { id: 0, token: 0 },
    ]);
  });

  it('are rejected if they are not strings', () => {
    const batching = new AckBatching(storeTag);
    expect(() => batching.append(untyped({ ...LEASE, id: 7 }), 3)).toThrow(/^ack\[3\]\.id must be .* received 7/);
    expect(() => batching.append(untyped({ id: 'x' }), 3)).toThrow(/^ack\[3\]\.token must be .* received undefined/);
    expect(() => batching.append(untyped(null), 0)).toThrow(/^ack\[0\]\.id/);
  });
});

describe('settling', () => {
  it('does not count the weight of a rejected call', () => {
    const batching = new AckBatching(storeTag);
    batching.append({ ...LEASE, result: '1' }, 0);
    const { count, weight } = batching;
    batching.append({ ...LEASE, result: JSON.stringify('a'.repeat(5000)) }, 0);
    batching.truncate(count, weight);
    expect(batching.weight).toBe(weight);
    batching.append({ ...LEASE, result: '2' }, 0);
    expect(batching.weight).toBe(2 * weight);
  });

  it.each<[string, unknown]>([
    ['a number', 7],
    ['too long', 'a'.repeat(LIMITS.resultBytesMax + 1)],
    ['too long in bytes', new Uint8Array(LIMITS.resultBytesMax + 1)],
    ['a lone surrogate', '\ud800'],
  ])('rejects a result that is %s', (_, result) => {
    expect(() => new AckBatching(storeTag).append({ ...LEASE, result: untyped<Payload>(result) }, 2)).toThrow(
      /^ack\[2\]\.result must be /,
    );
  });

  it('rejects a call with too many items or result bytes', () => {
    const batching = new AckBatching(storeTag);
    expect(() => batching.begin(new Array(LIMITS.settleItemsMax + 1).fill(LEASE))).toThrow(
      /^ack\.length must be .* received 10001/,
    );
    const results = new Array(65).fill({ ...LEASE, result: 'a'.repeat(LIMITS.resultBytesMax) });
    expect(() => batching.begin(results)).toThrow(/^The total size in bytes of the results in one ack must be /);
  });

  it('truncates error texts instead of rejecting them', () => {
    const batching = new FailBatching(storeTag);
    const error = { class: 'E'.repeat(300), message: 'm'.repeat(9000), stack: 's'.repeat(9000) };
    batching.append(failItem(error, 'dead'), 0);
    const [item] = readFailBatch(batching.take().args);
    expect([item?.error.class.length, item?.error.message.length, item?.error.stack?.length]).toEqual([
      255, 8192, 8192,
    ]);
  });

  it('rejects an invalid `then`', () => {
    const failWith = (next: unknown) => new FailBatching(storeTag).append(failItem(ERROR, next), 1);
    expect(() => failWith('later')).toThrow(/^fail\[1\]\.then must be .* received 'later'/);
    expect(() => failWith({ retryInMs: -1 })).toThrow(/^fail\[1\]\.then\.retryInMs must be .* received -1/);
  });

  it('rejects durations that are out of range', () => {
    expect(() => new ReleaseBatching(storeTag).append({ ...LEASE, delayMs: -1 }, 0)).toThrow(/^release\[0\]\.delayMs/);
    expect(() => new ExtendBatching(storeTag).append({ ...LEASE, leaseMs: 1 }, 0)).toThrow(/^extend\[0\]\.leaseMs/);
  });
});
