import { expect, it } from 'vitest';
import { STORE_LIMITS } from '../bounds.js';
import { checkedClone } from './actions.js';
import { checkedNote } from './notes.js';
import { checkResult, shortened } from './settling.js';

const LEASE = { id: 'a-1', token: 't' };
const RECEIVED = '(\\d+ bytes|a number|a string with a lone surrogate)';

it.each([
  ['ack\\[2\\].result', () => checkResult(2, { result: 'half \ud83d' })],
  ['ack\\[2\\].result', () => checkResult(2, { result: 'x'.repeat(STORE_LIMITS.resultBytesMax + 1) })],
  ['ack\\[2\\].result', () => checkResult(2, { result: new Uint8Array(STORE_LIMITS.resultBytesMax + 1) })],
  ['ack\\[2\\].result', () => checkResult(2, { result: 7 as never })],
  ['note\\[1\\].progress', () => checkedNote(1, { ...LEASE, progress: JSON.stringify('x'.repeat(2000)) })],
  ['note\\[1\\].runMeta', () => checkedNote(1, { ...LEASE, runMeta: 7 as never })],
  ['note\\[1\\].runMeta', () => checkedNote(1, { ...LEASE, runMeta: { later: 'x'.repeat(2000) } as never })],
  ['clone.payload', () => checkedClone('a-1', { actor: 'olga' }, 'x'.repeat(STORE_LIMITS.payloadBytesMax + 1))],
])('explains why a value cannot be stored: %s', (argument, check) => {
  expect(check).toThrow(new RegExp(`^${argument} must be .*, but received ${RECEIVED}.$`));
});

it('accepts results up to the size limit', () => {
  const { resultBytesMax } = STORE_LIMITS;
  for (const result of [undefined, '', '€', 'x'.repeat(resultBytesMax), new Uint8Array(resultBytesMax)]) {
    expect(() => checkResult(0, result === undefined ? {} : { result })).not.toThrow();
  }
});

it.each([
  { steps: null },
  { steps: 'pay' },
  { steps: [7] },
  { steps: Array(10).fill('x'.repeat(500)) },
  { code: ['E_BUSY'], chunkSize: 'two', crashes: {}, endedBy: 7 },
  { failingSinceMs: 1e20 },
])('records an error without the details that cannot be stored (%#)', (details) => {
  const error = { class: 'Error', message: 'No.', status: 503, later: true };
  expect(shortened({ ...error, ...details } as never)).toStrictEqual(error);
});
