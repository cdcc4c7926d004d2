import fc from 'fast-check';
import { expect, it } from 'vitest';
import { TwinLife } from './twin-life.js';
import { type Operation, operation } from './twin-operations.js';

/** HOLDFAST_SEED replays a run; a failure prints its seed and the shortest life that shows it. */
const given = process.env.HOLDFAST_SEED;
const seed = given === undefined ? Math.floor(Math.random() * 2 ** 31) : Number(given);
const RUNS = Number(process.env.HOLDFAST_RUNS ?? 200);

it(`the log store and the store in memory answer alike (seed ${seed}, ${RUNS} lives)`, {
  timeout: 300_000,
}, async () => {
  let steps = 0;
  await fc.assert(
    fc.asyncProperty(fc.array(operation, { minLength: 5, maxLength: 40, size: 'max' }), async (operations) => {
      const life = await TwinLife.begin();
      for (const one of operations) {
        await life.step(one);
        steps++;
      }
      await life.end();
    }),
    { seed, numRuns: RUNS },
  );
  expect(steps).toBeGreaterThan(RUNS);
});

const COMPACTED_RUNS = Math.ceil(RUNS / 25);
const reopening = fc.constantFrom<Operation>({ act: 'reopen', how: 'killed' }, { act: 'reopen', how: 'restored' });
const oftenReopened = fc.oneof({ weight: 10, arbitrary: operation }, { weight: 1, arbitrary: reopening });

// Each restore raises the ids by 2^30, so they pass 32 bits here, too.
it(`they do so while the log is compacted, and restored from its snapshots (seed ${seed}, ${COMPACTED_RUNS} lives)`, {
  timeout: 300_000,
}, async () => {
  let freedBytes = 0;
  const lives = fc.array(oftenReopened, { minLength: 100, maxLength: 150, size: 'max' });
  await fc.assert(
    fc.asyncProperty(lives, fc.constantFrom(256, 1024, 4096), async (operations, segmentBytes) => {
      const life = await TwinLife.begin(segmentBytes);
      for (const one of operations) {
        if (one.act === 'reopen') freedBytes += await life.freedBytes();
        await life.step(one);
      }
      await life.end();
    }),
    // Lives of this length would take minutes to shrink.
    { seed, numRuns: COMPACTED_RUNS, endOnFailure: true },
  );
  expect(freedBytes).toBeGreaterThan(0);
});
