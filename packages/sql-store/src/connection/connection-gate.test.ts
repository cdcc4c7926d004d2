import { StoreFailedError } from '@holdfast/contract';
import { followFakeTimers } from '@holdfast/contract/internal';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { ConnectionGate } from './connection-gate.js';

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
  onTestFinished(() => void vi.useRealTimers());
});

const newGate = (options = {}) => new ConnectionGate({ callTimeoutMs: 30_000, reached() {}, ...options });

/** Runs the calls to their end, and returns the most that were in flight. */
async function peakOf(gate: ConnectionGate, calls: number, callMs: number): Promise<number> {
  let [inFlight, peak] = [0, 0];
  const call = async () => {
    peak = Math.max(peak, ++inFlight);
    await new Promise((resolve) => setTimeout(resolve, callMs));
    inFlight--;
    throw new Error('A failed call also gives up its place.');
  };
  const all = Promise.allSettled(Array.from({ length: calls }, () => gate.run(call)));
  await vi.runAllTimersAsync();
  await all;
  return peak;
}

it('serves a burst with three connections, unless it is both large and slow', async () => {
  expect(await peakOf(newGate(), 20, 10)).toBe(3);
  expect(await peakOf(newGate(), 12, 150)).toBe(3);
  expect(await peakOf(newGate(), 60, 150)).toBeGreaterThan(10);
});

it('admits all calls when they keep waiting, and falls back when the load has gone', async () => {
  const gate = newGate();
  expect(await peakOf(gate, 8, 1000)).toBe(8);
  expect(await peakOf(gate, 8, 10)).toBe(8);
  for (let quiet = 0; quiet < 3; quiet++) await peakOf(gate, 1, 10_000);
  expect(await peakOf(gate, 8, 10)).toBe(3);
});

/** A server that rejects a call while `free` connections are in use. */
function fullServer(free: number) {
  const server = { free, rejected: 0, served: [] };
  const call = (index: number) => async () => {
    if (server.free === 0) {
      server.rejected++;
      throw new StoreFailedError('rejected', 'Too many connections.', { cause: { code: '53300' } });
    }
    server.free--;
    server.served.push(index);
    await new Promise((resolve) => setTimeout(resolve, 100));
    server.free++;
  };
  return { server, call };
}

it('serves calls in order with the connections that a full server allows, and warns once', async () => {
  const [warn, reached] = [vi.fn(), vi.fn()];
  const [gate, { server, call }] = [newGate({ logger: { warn }, reached }), fullServer(2)];
  const indexes = Array.from({ length: 40 }, (_, index) => index);
  const all = Promise.all(indexes.map((index) => gate.run(call(index))));
  await vi.advanceTimersByTimeAsync(2200);
  expect(server.served).toEqual(indexes);
  await all;
  expect(server.rejected).toBeLessThan(12);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/^Too many connections.*connectionsMax/)]]);
  expect(reached).not.toHaveBeenCalled();
});

it('waits for a first connection until callTimeoutMs, and then fails all calls together', async () => {
  const reached = vi.fn();
  const [gate, { server, call }] = [newGate({ callTimeoutMs: 8000, reached }), fullServer(0)];
  const failing = Promise.allSettled(Array.from({ length: 500 }, (_, index) => gate.run(call(index))));
  await vi.advanceTimersByTimeAsync(4000);
  const later = gate.run(call(500));
  await vi.advanceTimersByTimeAsync(4200);
  expect(await failing).toEqual(Array(500).fill({ status: 'rejected', reason: expect.any(StoreFailedError) }));
  expect(reached).toHaveBeenCalledWith({ code: '53300' });
  expect(server.rejected).toBeLessThan(50);

  server.free = 100;
  await vi.advanceTimersByTimeAsync(6000);
  await later;
  expect(await peakOf(gate, 8, 1000)).toBe(8);
});

it.each([0, 700])('stops waiting at close for a server that takes %i ms to reject a connection', async (rejectMs) => {
  const [gate, { call }, failed] = [newGate(), fullServer(0), vi.fn()];
  const connect = () => new Promise((resolve) => setTimeout(resolve, rejectMs)).then(call(0));
  for (let index = 0; index < 10; index++) gate.run(connect).catch(failed);
  await vi.advanceTimersByTimeAsync(1000);
  gate.beginClosing();
  await vi.advanceTimersByTimeAsync(3000);
  expect(failed).toHaveBeenCalledTimes(10);
  await expect(gate.run(connect)).rejects.toThrow('Too many connections');
  expect(vi.getTimerCount()).toBe(0);
});

it('serves all calls at close if a full server soon allows one connection', async () => {
  const [gate, { server, call }] = [newGate(), fullServer(0)];
  const all = Promise.all(Array.from({ length: 80 }, (_, index) => gate.run(call(index))));
  await vi.advanceTimersByTimeAsync(4000);
  gate.beginClosing();
  await vi.advanceTimersByTimeAsync(1000);
  server.free = 1;
  await vi.advanceTimersByTimeAsync(9000);
  expect(server.served).toHaveLength(80);
  await all;
});
