import { expect, it } from 'vitest';
import { retainLast } from '../../../test/model/retain-last.js';
import { NONE } from '../jobs/job-columns.js';
import { JobTable } from '../jobs/job-table.js';
import { LaneBatches } from './lane-batches.js';

const SLOTS = Array.from({ length: 20_000 }, (_, slot) => slot);

/** The lanes take turns, and each has two shapes. */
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

it.each([1, 12, 150])('hands over each job once, in the order of its lane, with %i lanes', (lanes) => {
  const byLane = (one: number, other: number) => (one % lanes) - (other % lanes);
  expect(batchesOf(lanes).flat().sort(byLane)).toEqual(SLOTS.toSorted(byLane));
});

it('gives each of a few lanes batches of its own', () => {
  for (const slots of batchesOf(12)) expect(new Set(slots.map((slot) => slot % 12)).size).toBe(1);
});

it('lets jobs of one shape pass no earlier job of their lane', () => {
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
