import type { NewJobRow } from '@holdfast/sql-store';
import { expect, it } from 'vitest';
import { textArray } from '../sql/text-array.js';
import { UNIFORM_COLUMNS } from '../statements/enqueue.js';
import { numbersOf, uniformRows, uniformValues } from './uniform-jobs.js';

const JOB: NewJobRow = {
  queue_id: 3,
  name: 'send',
  priority: 100,
  max_attempts: 5,
  backoff_base_ms: 1000,
  backoff_max_ms: 60_000,
  backoff_doubles: true,
  backoff_jitter: 'full',
  backoff_name: null,
  payload_text: '{"a":1}',
  payload_bytes: null,
  payload_size: 7,
  delay_ms: 0,
  starts_at_ms: null,
  expires_in_ms: null,
  headers: null,
  timeout_ms: null,
  dedupe_key: null,
  key_for_ms: null,
  group_key: null,
  cost: null,
  debounce_ms: null,
  suspended: false,
};

it('accepts jobs that differ only in their text payloads', () => {
  const values = uniformValues([JOB, { ...JOB, payload_text: 'é', payload_size: 2 }]);
  expect(values).toEqual([textArray(['{"a":1}', 'é']), ...UNIFORM_COLUMNS.map((column) => JOB[column])]);
});

it('rejects jobs that differ in another column, are delayed, have a dedupe key or are binary', () => {
  const others: Partial<NewJobRow>[] = [
    ...UNIFORM_COLUMNS.map((column) => ({ [column]: typeof JOB[column] === 'boolean' ? false : 'another' })),
    { delay_ms: 1 },
    { starts_at_ms: 1 },
    { dedupe_key: 'k' },
    { payload_text: null, payload_bytes: Buffer.from([1]) },
  ];
  for (const other of others) expect(uniformValues([JOB, { ...JOB, ...other }]), JSON.stringify(other)).toBe(undefined);
  for (const other of others.slice(-4)) expect(uniformValues([{ ...JOB, ...other }])).toBe(undefined);
  expect(uniformValues([])).toBe(undefined);
});

it('rejects a payload whose stored size differs from its original size', () => {
  for (const payload_text of ['a\0b', 'a\u0001b']) {
    expect(uniformValues([JOB, { ...JOB, payload_text, payload_size: 3 }])).toBe(undefined);
  }
});

it('expands a first number, or parses a list of numbers', () => {
  const placed = (numbers: string) => uniformRows({ numbers }, [JOB, JOB, JOB]).map(({ number }) => number);
  expect(placed('17')).toEqual([17, 18, 19]);
  expect(placed('{17,20,21}')).toEqual([17, 20, 21]);
  expect(numbersOf('{}')).toEqual([]);
});
