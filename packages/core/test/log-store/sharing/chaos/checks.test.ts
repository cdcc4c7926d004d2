import { describe, expect, it } from 'vitest';
import { checkHistory } from './checks.js';
import type { ChaosEvent, EarlierAttempt, EndEvent, ProcessEvent, SettleKind } from './events.js';
import { History } from './history.js';

type Step = readonly [process: string, event: ProcessEvent | EndEvent];

const enqueue = (id: string, outcome: 'created' | 'duplicate' = 'created'): Step[] => [
  ['a', { event: 'enqueue', call: 1, jobs: [{ key: 'k' }] }],
  ['a', { event: 'enqueued', call: 1, results: [{ id, outcome, state: 'ready' }] }],
];
const claim = (process: string, token: string, attempt = 1, id = 'j'): Step[] => [
  [process, { event: 'claimed', jobs: [{ id, token, attempt, key: 'k' }] }],
];
const settle = (process: string, token: string, kind: SettleKind, result: 'ok' | 'stale' = 'ok'): Step[] => [
  [process, { event: 'settle', token, kind }],
  [process, { event: 'settled', token, kind, result }],
];
const end = (how: EndEvent['how']): Step[] => [['a', { event: 'end', how, isOwner: true }]];
const earlier = (outcome: EarlierAttempt['outcome']): Step[] => [
  ['b', { event: 'attempts', token: '2', earlier: [{ attempt: 1, worker: 'a', outcome }] }],
];

const LEASED = [...enqueue('j'), ...claim('a', '1')];
const ACKED = settle('a', '1', 'ack');
const ACKED_BY_OTHER = settle('b', '2', 'ack');

function check(steps: readonly Step[][]): string[] {
  const events = steps.flat().map(([process, event], atMs): ChaosEvent => ({ ...event, process, atMs }));
  return checkHistory(new History(events));
}

describe('the check of a history of several processes', () => {
  it('accepts an attempt that a kill used up, and none after a close', () => {
    expect(check([LEASED, end('kill'), claim('b', '2', 2), earlier('processEnded'), ACKED_BY_OTHER])).toEqual([]);
    expect(check([LEASED, end('close'), claim('b', '2'), ACKED_BY_OTHER])).toEqual([]);
  });

  it.for<[string, Step[][]]>([
    ['is lost', [enqueue('j')]],
    ['stored twice', [LEASED, ACKED, claim('b', '2', 1, 'other'), ACKED_BY_OTHER]],
    ['but stored as', [enqueue('other'), claim('a', '1'), ACKED]],
    ['wrongly reported as a duplicate', [enqueue('j', 'duplicate'), claim('a', '1'), ACKED]],
    ['never completed', [LEASED]],
    ['although the lease had not expired', [LEASED, settle('a', '1', 'extend', 'stale'), ACKED]],
    ['valid at the same time', [LEASED, claim('b', '2', 2), ACKED_BY_OTHER]],
    ['acked, and delivered again', [LEASED, ACKED, end('kill'), claim('b', '2', 2), ACKED_BY_OTHER]],
    ['was not counted', [LEASED, end('kill'), claim('b', '2'), ACKED_BY_OTHER]],
    ['wrongly counted', [LEASED, end('close'), claim('b', '2', 2), earlier('processEnded'), ACKED_BY_OTHER]],
  ])('reports "%s"', ([problem, steps]) => {
    expect(check(steps)).toContainEqual(expect.stringContaining(problem));
  });
});
