import { DEFAULT_RETENTION, retentionKey } from '@holdfast/contract/internal';
import { expect, it } from 'vitest';
import { RetentionCache } from './retention-cache.js';

function keeping(count: number) {
  const entry = { entry_key: retentionKey(), value: JSON.stringify({ completed: { count } }), job_numbers: '' };
  return { run: async () => [{ entries: [entry], matched: 1 }] };
}

it('does not return to the retention that an old snapshot shows', async () => {
  const cache = new RetentionCache(keeping(500), {}, DEFAULT_RETENTION);
  await cache.open();
  expect((await cache.seenBy(keeping(0))).completed.count).toBe(0);
  expect(cache.cached.completed.count).toBe(500);
});
