import { expect, it } from 'vitest';
import { callFailure, type DriverErrors, isServerFull, type Phase } from './call-failure.js';

const LOST = new Error('The connection was reset.');
const INVALID = new Error('The statement is invalid.');
const ERRORS: DriverErrors = {
  isRepeatable: () => false,
  isRefusal: (error) => error === INVALID,
  isDiskFull: () => false,
  detailOf: String,
};

const outcomeOf = (error: Error, phase: Phase) => callFailure(error, phase, 'shop', ERRORS).outcome;

it('reports a rejection if nothing can have been stored', () => {
  expect(outcomeOf(LOST, 'unsent')).toBe('rejected');
  expect(outcomeOf(LOST, 'open')).toBe('rejected');
  expect(outcomeOf(INVALID, 'sent')).toBe('rejected');
});

it('reports an unknown outcome once a write may have been committed', () => {
  expect(outcomeOf(LOST, 'sent')).toBe('unknown');
  expect(outcomeOf(LOST, 'committing')).toBe('unknown');
});

it.each([
  ['Max client connections reached', true],
  ['(EMAXCONN) max client connections reached, limit: 200', true],
  ['MaxClientsInSessionMode: max clients reached - in Session mode max clients are limited to pool_size', true],
  ['(EMAXCONNSESSION) max clients reached in session mode', true],
  ['Tenant or user not found', false],
])("recognizes whether Supabase's pooler is full: %s", (message, isFull) => {
  expect(isServerFull(Object.assign(new Error(message), { code: 'XX000' }))).toBe(isFull);
});
