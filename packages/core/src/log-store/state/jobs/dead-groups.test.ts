import { expect, it } from 'vitest';
import { DeadGroups } from './dead-groups.js';

function samplesAfter(deaths: readonly (readonly [id: number, order: number])[]): number[] {
  const groups = new DeadGroups();
  const error = { class: 'Error', message: 'no' };
  for (const [id, order] of deaths) groups.enter('q', 'n', error, id, 0, order);
  return groups.cell(1)!.latest!.map(({ id }) => id);
}

it('samples the jobs that died last, in whatever order a compacted log replays them', () => {
  expect(samplesAfter([7, 2, 5, 1, 6, 3, 4].map((id) => [id, id * 10]))).toEqual([7, 6, 5, 4, 3]);
});
