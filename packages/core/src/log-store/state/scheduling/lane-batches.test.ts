import { expect, it } from 'vitest';
import { retainLast } from '../../../../test/log-store/model/retain-last.js';
import { NONE } from '../jobs/job-columns.js';
import { JobTable } from '../jobs/job-table.js';
import { LaneBatches } from './lane-batches.js';

const SLOTS = Array.from({ length: 20_000 }, (_, slot) => slot);

/** Jobs alternate between lanes, each of which has two shapes. */
function batchesOf(lanes: number): number[][] {
  const queue = new JobTable(retainLast(0)).shapes.queueFor('q');
  const taken: number[][] = [];
  const batches = new LaneBatches(
    Uint32Array.from(SLOTS, (slot) => slot % (2 * lanes)),
    (slot) => queue.laneFor(`name ${slot % lanes}`),
    (slots) => taken.push([...slots]),
  );
  batches.add(Uint32Array.from(SLOTS.flatMap((slot) => [slot, NONE])));
  batches.end();
  return taken;
}

it.each([1, 12, 150])('delivers each job once and in lane order, with %i lanes', (lanes) => {
  const byLane = (one: number, other: number) => (one % lanes) - (other % lanes);
  expect(batchesOf(lanes).flat().sort(byLane)).toEqual(SLOTS.toSorted(byLane));
});

it('gives each lane its own batches when there are few lanes', () => {
  for (const slots of batchesOf(12)) expect(new Set(slots.map((slot) => slot % 12)).size).toBe(1);
});

it('does not let a single-shape batch overtake earlier jobs of its lane', () => {
  const queue = new JobTable(retainLast(0)).shapes.queueFor('q');
  const taken: number[][] = [];
  const shapes = Uint32Array.of(0, 1, 0, 0, 0);
  const batches = new LaneBatches(
    shapes,
    (slot) => queue.laneFor(`name ${shapes[slot]}`),
    (slots) => taken.push([...slots]),
  );
  batches.add(Uint32Array.of(0, 1));
  batches.add(Uint32Array.of(2, 3, 4));
  batches.end();
  expect(taken).toEqual([[0], [2, 3, 4], [1]]);
});
