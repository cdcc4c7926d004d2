import type { GroupLimits } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { draftOf, draftProblem, type LimitDraft, overrideOf } from './limit-draft.js';

const inherited = { concurrency: 5, rate: { max: 10, perMs: 60_000 } };
const draftWith = (own?: GroupLimits) =>
  draftOf({ target: { kind: 'groups', queue: 'sync' }, inherited, limits: { ...inherited, ...own } }, own);

it.each<GroupLimits | undefined>([
  undefined,
  { concurrency: null },
  { concurrency: 2, rate: null, weight: 3 },
  { rate: { max: 7, perMs: 1005, spread: true } },
  { rate: { max: 1, perMs: 1 } },
])('saves the override %j unchanged', (own) => {
  expect(draftProblem(draftWith(own))).toBeUndefined();
  expect(overrideOf(draftWith(own))).toEqual(own ?? null);
});

it.each<[Partial<LimitDraft>, RegExp]>([
  [{ concurrencyMode: 'custom', concurrency: '0' }, /concurrency/],
  [{ rateMode: 'custom', max: '1.5' }, /starts/],
  [{ rateMode: 'custom', perSeconds: '0.0001' }, /period/],
  [{ rateMode: 'custom', perSeconds: '1,5' }, /period/],
  [{ weight: '101' }, /weight/],
])('rejects %j', (change, problem) => {
  expect(draftProblem({ ...draftWith(), ...change })).toMatch(problem);
});
