import { EventEmitter } from 'node:events';
import type { ServerResponse } from 'node:http';
import { followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { EventStreams } from './event-streams.js';

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});
afterEach(() => void vi.useRealTimers());

/** The response to a client that has stopped reading. */
class StuckResponse extends EventEmitter {
  writableLength = 0;
  destroyed = false;
  readonly calls: string[] = [];

  write(): boolean {
    return false;
  }

  end(): void {
    this.calls.push('end');
  }

  destroy(): void {
    this.calls.push('destroy');
  }
}

function streams(): EventStreams {
  const snapshots = { fresh: async () => ({ shown: { queues: [] }, json: '[]' }) };
  const operations = { hasRuns: async () => false };
  const store = { health: () => ({ status: 'open' }) };
  type Parts = ConstructorParameters<typeof EventStreams>;
  const parts: unknown = [{ store, views: { queues: snapshots }, bulkOperations: operations, clock: { now: () => 0 } }];
  return new EventStreams(...(parts as Parts));
}

it('disconnects a client that has stopped reading, and frees its unsent data', async () => {
  const response = new StuckResponse();
  const reported = streams();
  const given: unknown = response;
  reported.open('ada', given as ServerResponse, undefined);
  response.writableLength = 1024 * 1024;
  await vi.advanceTimersByTimeAsync(1000);
  expect(response.calls).toEqual([]);
  response.writableLength++;
  await vi.advanceTimersByTimeAsync(1000);
  expect(response.calls).toEqual(['end', 'destroy']);
  expect(vi.getTimerCount()).toBe(0);
});

it('does not keep a client that disconnected during authorization', () => {
  const reported = streams();
  const response = new StuckResponse();
  response.destroyed = true;
  const given: unknown = response;
  reported.open('ada', given as ServerResponse, undefined);
  expect(vi.getTimerCount()).toBe(0);
});

it('closes streams that are opened during shutdown', () => {
  const reported = streams();
  reported.onModuleDestroy();
  const response = new StuckResponse();
  const given: unknown = response;
  reported.open('ada', given as ServerResponse, undefined);
  expect(response.calls).toEqual(['end']);
  expect(vi.getTimerCount()).toBe(0);
});
