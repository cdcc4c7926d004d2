import { expect, it } from 'vitest';
import { callerRows } from './caller-rows.js';

const QUERY = `
  with gone as (delete from job returning *)
  select j.queue_id, concat('),', name) as \`key\`, (select 1 from gone) as is_open, at_ms from job j, queue`;
const ROW = { queue_id: 7, key: 'é', is_open: false, at_ms: null };

it.each([
  ['camel case', { queueId: '7', key: 'é', isOpen: 'f', atMs: undefined }],
  ['upper case and another order', { AT_MS: null, IS_OPEN: 0, KEY: 'é', QUEUE_ID: 7n }],
  ['an array of bytes', [Buffer.from('7'), Buffer.from('é'), Buffer.from('0'), null]],
  ['nested tables', { j: { queue_id: 7, at_ms: null }, '': { key: 'é', is_open: '0' } }],
])('reads a row in %s', (_, row) => {
  expect(callerRows(QUERY, [row])).toEqual([ROW]);
});

it.each([
  ['a row without the column at_ms', [ROW, { queue_id: 7, key: 'é', is_open: false }]],
  ['a row without the column queue_id', [[7, 'é']]],
  ['an object for the column key', [{ ...ROW, key: { parsed: true } }]],
  ['a string for the column is_open', [{ ...ROW, is_open: 'no' }]],
  ['an object instead of an array of rows', { rows: [ROW] }],
])('rejects %s', (problem, result) => {
  expect(() => callerRows(QUERY, result)).toThrow(`The database library returned ${problem}`);
});
