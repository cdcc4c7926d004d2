import { expect, it } from 'vitest';
import { snapshotText, unchangedSince } from './change-snapshot.js';

function rowsOf(below: number, stillOpen: string, shown: readonly number[], increment = 1) {
  const changes = shown.map((id) => ({ id, still_open: null, is_bound: 0, increment: 0 }));
  return [...changes, { id: below, still_open: stillOpen, is_bound: 1, increment }];
}

it.each([
  ['nothing has changed yet', rowsOf(1, '', []), '1:1:'],
  ['all changes have ended and their rows are deleted', rowsOf(40, '', []), '40:40:'],
  ['a change between committed ones is open', rowsOf(1, '', [3, 1, 4]), '2:5:2'],
  ['the first change after the bound is open', rowsOf(10, '', [12]), '10:13:10,11'],
  ['an old change is still open', rowsOf(100, '7,9', [100]), '7:101:7,9'],
  ['an old open change has ended', rowsOf(100, '7,9', [7, 100, 102]), '9:103:9,101'],
  ['the server skips auto-increment values', rowsOf(1, '', [3, 10, 24], 7), '17:25:17'],
  ['several servers have accepted writes', rowsOf(1, '', [1, 2, 6], 3), '3:7:3,4,5'],
])('%s', (_, rows, snapshot) => {
  expect(snapshotText(rows)).toBe(snapshot);
});

it('treats all changes beyond the limit as open', () => {
  const [first, end, open = ''] = snapshotText(rowsOf(1, '', [1_000_000])).split(':');
  expect([first, end]).toEqual(['1', '20001']);
  expect(open.split(',')).toHaveLength(20_000);
});

it('selects the changes that were committed before the snapshot', () => {
  expect(unchangedSince('x.changed_in', '7:101:7,9')).toEqual({
    text: 'x.changed_in < ? and x.changed_in not in (?, ?)',
    values: [101, 7, 9],
  });
  expect(unchangedSince('x.changed_in', '5:5:')).toEqual({ text: 'x.changed_in < ?', values: [5] });
  expect(unchangedSince('x.changed_in', null)).toEqual({ text: 'true', values: [] });
});
