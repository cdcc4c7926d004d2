import type { CompletedLease } from '@holdfast/sql-store';
import { expect, it } from 'vitest';
import { textArray } from '../sql/text-array.js';
import { Calls } from './calls.js';

const RESULT = { result_text: null, result_bytes: null, result_size: 0 };
const LEASES: CompletedLease[] = [1, 2, 3].map((number) => ({ number, token: 10 + number, ...RESULT }));

it('reads the live leases from the result of an ack', () => {
  const { read } = new Calls('holdfast').of('ack', [LEASES]);
  const [first, second, third] = LEASES;
  expect(read?.([{ places: null, queue_ids: '{7,8}' }])).toEqual([{ ...first, queue_ids: [7, 8] }, second, third]);
  expect(read?.([{ places: '{3,1}', queue_ids: '{7}' }])).toEqual([{ ...third, queue_ids: [7] }, first]);
  expect(read?.([{ places: '{}', queue_ids: null }])).toEqual([]);
});

it('sends result columns only if a job has a result, even an empty one', () => {
  const calls = new Calls('holdfast');
  const [first, ...others] = LEASES;
  expect(calls.of('ack', [LEASES])).toMatchObject({
    statement: calls.statements.ack,
    values: [
      [1, 2, 3],
      [11, 12, 13],
    ],
  });
  const results = [
    { result_text: '', result_bytes: null, result_size: 0 },
    { result_text: null, result_bytes: Buffer.from([]), result_size: 0 },
  ];
  for (const result of results) {
    const call = calls.of('ack', [[{ ...first!, ...result }, ...others]]);
    expect(call.statement).toBe(calls.statements.ackWithResults);
    expect(call.values.slice(2)).toEqual([
      [result.result_text, null, null],
      [result.result_bytes, null, null],
      [0, 0, 0],
    ]);
  }
});

it("sends results in binary on the store's own connections", () => {
  const leases = [{ ...LEASES[0]!, result_text: '"a"', result_size: 3 }, LEASES[1]!];
  expect(new Calls('holdfast').onOwnPool('ack', [leases]).values[2]).toEqual(textArray(['"a"', null]));
});

it('reads the jobs that exceed retention from a single row', () => {
  const { read } = new Calls('holdfast').of('beyondCount', [1, 'completed', 1000, 500]);
  expect(read?.([{ numbers: '{4,9}' }])).toEqual([{ number: 4 }, { number: 9 }]);
  expect(read?.([{ numbers: '{}' }])).toEqual([]);
});

it("treats no lease as live if the application's library returns no rows", () => {
  expect(new Calls('holdfast').of('ack', [LEASES]).read?.([])).toEqual([]);
});
