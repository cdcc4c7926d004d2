import { expect, it, vi } from 'vitest';
import { ConnectionHealth } from './connection-health.js';

it('asks nothing of a database that was reached', async () => {
  const call = vi.fn(async () => {});
  await new ConnectionHealth(String).checkAgain(call);
  expect(call).not.toHaveBeenCalled();
});

it('checks a failed store with one call at a time, until one is answered', async () => {
  const condition = new ConnectionHealth(String);
  condition.reached(new Error('no answer'));
  const refused = vi.fn(() => Promise.reject(new Error('too many connections')));
  await Promise.all([condition.checkAgain(refused), condition.checkAgain(refused)]);
  expect(refused).toHaveBeenCalledOnce();
  expect(condition.health().status).toBe('failed');
  await condition.checkAgain(async () => condition.reached(undefined));
  expect(condition.health()).toEqual({ status: 'open', reopened: 1 });
});
