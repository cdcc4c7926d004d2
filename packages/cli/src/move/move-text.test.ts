import { expect, it } from 'vitest';
import { moveJson } from './move-text.js';

it('lists an internal queue only if it has jobs', () => {
  const none = { scheduled: 0, ready: 0, leased: 0, completed: 0, dead: 0, cancelled: 0 };
  const counts = new Map(
    Object.entries({ mail: none, 'holdfast.import': none, 'holdfast.bulk': { ...none, ready: 1 } }),
  );
  expect(moveJson({ counts }).queues.map(({ queue }) => queue)).toEqual(['holdfast.bulk', 'mail']);
});
