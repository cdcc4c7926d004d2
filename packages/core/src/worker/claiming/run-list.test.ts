import type { LeasedJob } from '@holdfast/contract';
import { expect, it } from 'vitest';
import type { JobNotes } from '../attempts/job-notes.js';
import { RunningJob } from '../attempts/running-job.js';
import type { LeaseRenewer } from '../leases/lease-renewer.js';
import { RunList } from './run-list.js';

const run = (id: string) =>
  new RunningJob({ id } as LeasedJob, { name: 'worker', store: {} }, {} as LeaseRenewer, {} as JobNotes, 0);

it('contains exactly the runs that were added and not removed', () => {
  const list = new RunList();
  const [one, two, three, four] = ['1', '2', '3', '4'].map(run) as [RunningJob, RunningJob, RunningJob, RunningJob];
  const held = () => [...list].map(({ leased }) => leased.id).toSorted();
  for (const each of [one, two, three]) list.add(each);
  list.delete(one);
  expect(held()).toEqual(['2', '3']);
  list.add(four);
  list.delete(three);
  list.delete(four);
  expect(held()).toEqual(['2']);
  expect(list.size).toBe(1);
  list.delete(two);
  expect(held()).toEqual([]);
});

it('throws when a run is removed twice', () => {
  const list = new RunList();
  const one = run('1');
  list.add(one);
  list.delete(one);
  expect(() => list.delete(one)).toThrow('removed once');
});
