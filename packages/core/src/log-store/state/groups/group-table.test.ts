import { expect, it } from 'vitest';
import { GroupTable, NO_GROUP } from './group-table.js';

it('keeps a group until its last job and its last other reference are gone', () => {
  const groups = new GroupTable(1);
  groups.assign(0, 'mail', 'a');
  groups.assign(1, 'mail', 'a');
  const group = groups.use('mail', 'a');
  expect([groups.of(0), groups.of(1), groups.of(2)]).toEqual([group, group, NO_GROUP]);
  groups.unassign(0);
  groups.assign(1, 'sms', 'a');
  expect([groups.find('mail', 'a'), groups.queueOf(groups.of(1))]).toEqual([group, 'sms']);
  groups.release(group);
  expect(groups.find('mail', 'a')).toBe(NO_GROUP);
  expect(groups.use('mail', 'b')).toBe(group);
});
