import { describe, expect, it } from 'vitest';
import { InvalidArgumentError } from '../../errors.js';
import { STORE_LIMITS as LIMITS } from '../bounds.js';
import { checkedClone } from './actions.js';
import { checkedActor, checkedClaim } from './calls.js';
import { checkedFilter, checkedPage, checkedSelection } from './selections.js';

const CLAIM = { queues: ['mail'], limit: 1, leaseMs: 1000, worker: 'w' };

/** Simulates an argument from a caller without type checking. */
function untyped<Value>(value: unknown): Value {
  return value as Value;
}

describe('claim validation', () => {
  it('rounds durations up and omits the signal', () => {
    const signal = new AbortController().signal;
    expect(checkedClaim({ ...CLAIM, names: ['send'], leaseMs: 1000.2, waitMs: 0.5, signal })).toEqual({
      ...CLAIM,
      names: ['send'],
      leaseMs: 1001,
      waitMs: 1,
    });
  });

  it.each([
    ['claim.queues', { queues: [] }],
    ['claim.queues', { queues: untyped('mail') }],
    ['claim.queues[1]', { queues: ['mail', ''] }],
    ['claim.queues[0]', { queues: ['ä'.repeat(51)] }],
    ['claim.names', { names: [] }],
    ['claim.names[0]', { names: ['\ud800'] }],
    ['claim.limit', { limit: 0 }],
    ['claim.limit', { limit: 1.5 }],
    ['claim.limit', { limit: LIMITS.claimJobsMax + 1 }],
    ['claim.leaseMs', { leaseMs: LIMITS.leaseMsMin - 1 }],
    ['claim.leaseMs', { leaseMs: Number.NaN }],
    ['claim.waitMs', { waitMs: -1 }],
    ['claim.waitMs', { waitMs: Number.POSITIVE_INFINITY }],
    ['claim.worker', { worker: '' }],
    ['claim.signal', { signal: untyped({ aborted: false }) }],
  ])('rejects an invalid %s', (argument, change) => {
    expect(() => checkedClaim({ ...CLAIM, ...untyped<object>(change) })).toThrow(InvalidArgumentError);
    expect(() => checkedClaim({ ...CLAIM, ...untyped<object>(change) })).toThrow(`${argument} must be `);
  });
});

describe('validation of operator requests', () => {
  it('drops unknown and empty fields', () => {
    expect(checkedPage(untyped({ limit: 200, cursor: 'c', more: 1 }))).toEqual({ limit: 200, cursor: 'c' });
    expect(checkedFilter({ state: 'dead', queue: 'mail' })).toEqual({ state: 'dead', queue: 'mail' });
    expect(checkedFilter({ state: 'scheduled', retrying: true })).toEqual({ state: 'scheduled', attemptsMin: 1 });
    expect(checkedSelection({ ids: ['a'] })).toEqual({ ids: ['a'] });
    expect(checkedSelection({ all: { state: 'dead', queue: 'mail' } })).toEqual({
      all: { state: 'dead', queue: 'mail' },
    });
    expect(checkedActor({ actor: 'me', reason: '' })).toEqual({ actor: 'me' });
  });

  it('rejects invalid arguments', () => {
    expect(() => checkedPage({ limit: 201 })).toThrow(/^page\.limit must be .* received 201/);
    expect(() => checkedPage(untyped({ limit: 1, cursor: 7 }))).toThrow(/^page\.cursor must be .* received 7/);
    expect(() => checkedFilter({ state: untyped('lost') })).toThrow(/^filter\.state must be .* received 'lost'/);
    // Ignoring an unknown field would list or change more jobs than intended.
    expect(() => checkedFilter(untyped({ state: 'dead', names: 'a' }))).toThrow(/^filter\.names is not a filter field/);
    expect(() => checkedSelection(untyped({ all: { state: 'dead', names: 'a' } }))).toThrow(
      /^selection\.all\.names is not a filter field/,
    );
    for (const none of [{}, 'job-1', null, undefined]) {
      expect(() => checkedSelection(untyped(none))).toThrow(/^selection must be /);
    }
    expect(() => checkedSelection({ ids: [untyped(7)] })).toThrow(/^selection\.ids\[0\] must be .* received 7/);
    expect(() => checkedActor({ actor: '' })).toThrow(/^by\.actor must be .* received ''/);
    expect(() => checkedActor(untyped(undefined))).toThrow(/^by must be .* received undefined/);
  });
});

it('copies the payload of a clone, so the caller can reuse its buffer immediately', () => {
  const bytes = Buffer.of(1, 2);
  const { payload } = checkedClone('abcde-1', { actor: 'ada' }, bytes);
  bytes.fill(9);
  expect(payload).toEqual(Uint8Array.of(1, 2));
});

describe('the lists of a repeated claim', () => {
  it('are not read again if they are frozen', () => {
    let reads = 0;
    const queues = new Proxy(Object.freeze(['a', 'b']), {
      get(target, key) {
        reads++;
        return Reflect.get(target, key);
      },
    });
    const first = checkedClaim({ ...CLAIM, queues });
    reads = 0;
    expect(checkedClaim({ ...CLAIM, queues }).queues).toBe(first.queues);
    expect(reads).toBe(0);
  });

  it('are copied again only after a change, even if they were frozen since', () => {
    const names = ['a', 'b'];
    const first = checkedClaim({ ...CLAIM, names });
    expect(checkedClaim({ ...CLAIM, names }).names).toBe(first.names);
    names[1] = 'c';
    Object.freeze(names);
    expect([first.names, checkedClaim({ ...CLAIM, names }).names]).toEqual([
      ['a', 'b'],
      ['a', 'c'],
    ]);
  });
});
