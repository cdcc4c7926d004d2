import { followFakeTimers } from '@holdfast/contract/internal';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { ConnectionGate } from './connection-gate.js';

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
  onTestFinished(() => void vi.useRealTimers());
});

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
  expect(await peakOf(new ConnectionGate(), 20, 10)).toBe(3);
  expect(await peakOf(new ConnectionGate(), 12, 150)).toBe(3);
  expect(await peakOf(new ConnectionGate(), 60, 150)).toBeGreaterThan(10);
});

it('admits all calls when they keep waiting, and falls back when the load has gone', async () => {
  const gate = new ConnectionGate();
  expect(await peakOf(gate, 8, 1000)).toBe(8);
  expect(await peakOf(gate, 8, 10)).toBe(8);
  for (let quiet = 0; quiet < 3; quiet++) await peakOf(gate, 1, 10_000);
  expect(await peakOf(gate, 8, 10)).toBe(3);
});
