import type { GroupLimits } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { draftOf, draftProblem, type LimitDraft, mergeDraft, overrideOf } from './limit-draft.js';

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

const rate = { max: 5, perMs: 1000 };

it.each<Record<'before' | 'mine' | 'current' | 'merged', GroupLimits | null>>([
  {
    before: { concurrency: 8 },
    mine: { concurrency: 2 },
    current: { concurrency: 8, rate },
    merged: { concurrency: 2, rate },
  },
  {
    before: null,
    mine: { concurrency: 2 },
    current: { concurrency: 4, weight: 3 },
    merged: { concurrency: 2, weight: 3 },
  },
  { before: { concurrency: 8, rate }, mine: { concurrency: 8, rate: null }, current: null, merged: { rate: null } },
  { before: { weight: 2 }, mine: null, current: { weight: 2, rate }, merged: { rate } },
])('merges $mine with a change from $before to $current', ({ before, mine, current, merged }) => {
  const subject = {
    target: { kind: 'groups', queue: 'sync' },
    inherited,
    limits: { ...inherited, ...before },
  } as const;
  expect(overrideOf(mergeDraft(subject, draftWith(mine ?? undefined), before, current))).toEqual(merged);
});
