import { SeededRandom, VirtualClock } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { LogStoreHarness } from '../../../core/test/conformance/log-store-harness.js';
import { SimDisk } from '../../../core/test/sim/sim-disk.js';
import type { StepKind } from '../../../core/test/sim/sim-file-system.js';
import {
  defineSeries,
  expectRecovery,
  handledTicks,
  SERIES_START_MS,
  TICK_MS,
} from '../../src/schedules/tick-series.js';

const seed = chooseSeed();
const TICKS = 8;
const POWER_FAILURES = 3;
/** Small enough that some ticks start a new segment. */
const SEGMENT_BYTES = 2048;

/**
 * Opens what a crash during a tick has left, and runs a scheduler on it.
 * @returns whether the tick had survived the crash
 */
async function recover(disk: SimDisk, tick: number, random: SeededRandom): Promise<boolean> {
  const clock = new VirtualClock({ wallMs: SERIES_START_MS + tick * TICK_MS });
  const store = await new LogStoreHarness({ disk, clock, random, segmentBytes: SEGMENT_BYTES }).open();
  const handled = await handledTicks(store);
  expect([tick - 1, tick]).toContain(handled);
  await expectRecovery(store, clock, tick);
  await store.close();
  return handled === tick;
}

it(`a tick makes one job after a kill or a power failure at any write (seed ${seed})`, {
  timeout: 120_000,
}, async () => {
  const random = new SeededRandom(seed);
  const [disk, clock] = [new SimDisk(), new VirtualClock({ wallMs: SERIES_START_MS })];
  let states: { kind: StepKind; copy: SimDisk }[] = [];
  const watch = (kind: StepKind) => states.push({ kind, copy: disk.copy() });
  const store = await new LogStoreHarness({ disk, clock, random, watch, segmentBytes: SEGMENT_BYTES }).open();
  await defineSeries(store);
  const kinds = new Set<StepKind>();
  for (let tick = 1; tick <= TICKS; tick++) {
    await clock.advance(TICK_MS);
    states = [];
    await expectRecovery(store, clock, tick);
    const survived = new Set<boolean>();
    for (const { kind, copy } of states) {
      kinds.add(kind);
      survived.add(await recover(copy.copy(), tick, random));
      for (let failure = 0; failure < POWER_FAILURES; failure++) {
        const crashed = copy.copy();
        crashed.crash(random);
        await recover(crashed, tick, random);
      }
    }
    expect(survived, 'kills fall both before and after the commit').toEqual(new Set([false, true]));
    const afterwards = disk.copy();
    afterwards.crash(random);
    expect(await recover(afterwards, tick, random), 'a handled tick is durable').toBe(true);
  }
  expect([...kinds]).toEqual(expect.arrayContaining(['write', 'sync', 'create']));
  await store.close();
});
