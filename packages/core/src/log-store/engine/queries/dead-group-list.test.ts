import { expect, it } from 'vitest';
import { retainLast } from '../../../../test/log-store/model/retain-last.js';
import { JobTable } from '../../state/jobs/job-table.js';
import { deadGroupList } from './dead-group-list.js';

it('lists a group with more job names than a function accepts arguments', () => {
  const table = new JobTable(retainLast(1));
  const count = 150_000;
  for (let id = 1; id <= count; id++) table.deaths.enter('mail', `n${id}`, { class: 'Error', message: '' }, id, id);
  const { groups } = deadGroupList(table, 'abcde', { limit: 1 });
  expect(groups).toMatchObject([{ count, firstDeadAtMs: 1, lastDeadAtMs: count }]);
});
