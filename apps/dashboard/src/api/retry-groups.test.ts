import { expect, it } from 'vitest';
import { joinedGroups } from './retry-groups.js';

const group = (fingerprint: string, queue: string, count: number, nextAttemptAtMs: number) => ({
  ...{ fingerprint, count, nextAttemptAtMs, example: { id: `${queue}-1` } },
  ...{ queues: [{ queue, count }], names: [{ name: 'send', count }] },
});

it('adds up the groups of several responses, and keeps the first example', () => {
  const batches = [
    { groups: [group('b', 'sms', 5, 1), group('a', 'mail', 2, 30)] },
    { groups: [group('a', 'post', 4, 20)] },
  ];
  const queues = [
    { queue: 'post', count: 4 },
    { queue: 'mail', count: 2 },
  ];
  expect(joinedGroups(batches)).toEqual([{ ...group('a', 'mail', 6, 20), queues }, group('b', 'sms', 5, 1)]);
});
