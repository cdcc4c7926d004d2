import { expect, it, vi } from 'vitest';
import { ConnectionHealth } from './connection-health.js';

it('does not probe a database that is reachable', async () => {
  const call = vi.fn(async () => {});
  await new ConnectionHealth(String).checkAgain(call);
  expect(call).not.toHaveBeenCalled();
});

it('probes a failed database with one call at a time until it responds', async () => {
  const condition = new ConnectionHealth(String);
  condition.reached(new Error('no response'));
  const rejected = vi.fn(() => Promise.reject(new Error('too many connections')));
  await Promise.all([condition.checkAgain(rejected), condition.checkAgain(rejected)]);
  expect(rejected).toHaveBeenCalledOnce();
  expect(condition.health().status).toBe('failed');
  await condition.checkAgain(async () => condition.reached(undefined));
  expect(condition.health()).toEqual({ status: 'open', reopened: 1 });
});
