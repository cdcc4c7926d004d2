import { setImmediate as nextTurn } from 'node:timers/promises';
import { StoreFailedError, type StoreHealth } from '@holdfast/contract';
import { VirtualClock } from '@holdfast/testing';
import { expect, it, onTestFinished } from 'vitest';
import type { LogStoreClient } from './log-store-client.js';
import { LogViewStore } from './log-view-store.js';
import type { HealthListener } from './supervisor/health-report.js';

/** A stub client with only the members that the view uses on its own. */
function replay(
  detail: string,
  close: () => Promise<void> = async () => {},
  onHealthChange: (listener: HealthListener) => void = () => {},
): LogStoreClient {
  const health = (): StoreHealth => ({ status: 'open', detail, reopened: 0 });
  // The cast is needed because the class has private fields.
  return { capabilities: {}, health, close, onHealthChange } as unknown as LogStoreClient;
}

it("ignores the loss of a replaced replay's thread while closing it", async () => {
  const unhandled: unknown[] = [];
  const note = (reason: unknown) => unhandled.push(reason);
  process.on('unhandledRejection', note);
  onTestFinished(() => {
    process.off('unhandledRejection', note);
  });
  const lost = async () => {
    throw new StoreFailedError('unknown', 'The thread is gone.');
  };
  const replays = [replay('first', lost), replay('second')];
  const clock = new VirtualClock();
  const view = await LogViewStore.open({
    read: async () => replays.shift()!,
    fingerprint: () => String(replays.length),
    clock,
    everyMs: 100,
    because: 'Opened by a test.',
  });
  await clock.advance(100);
  await nextTurn();
  expect(view.health().detail).toBe('second');
  expect(unhandled).toEqual([]);
  await view.close();
});

it('advances asOfMs when a lost replay thread rereads the log', async () => {
  const clock = new VirtualClock();
  let notify: HealthListener = () => {};
  const lossy = replay('lossy', undefined, (listener) => {
    notify = listener;
  });
  const startMs = clock.now();
  const view = await LogViewStore.open({
    ...{ read: async () => lossy, fingerprint: () => 'same', clock, everyMs: 60_000 },
    because: 'Opened by a test.',
  });
  await clock.advance(1000);
  notify({ status: 'failed', detail: 'Its thread ended.', reopened: 0 });
  expect(view.health().asOfMs).toBe(startMs);
  await clock.advance(100);
  notify({ status: 'open', reopened: 1 });
  expect(view.health().asOfMs).toBe(startMs + 1000);
  await clock.advance(60_000);
  await nextTurn();
  expect(view.health().asOfMs).toBe(startMs + 60_000);
  await view.close();
});
