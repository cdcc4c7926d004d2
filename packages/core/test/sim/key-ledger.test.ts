import type { Enqueued } from '@holdfast/contract';
import { beforeEach, describe, expect, it } from 'vitest';
import { Checks, type Invariant } from './invariants.js';
import { type KeyedSpec, KeyLedger } from './key-ledger.js';

let keys: KeyLedger;

function ask(onConflict: KeyedSpec['onConflict'], payload = 'new'): KeyedSpec {
  return keys.asked({ key: 'k', onConflict, forMs: 0 }, payload);
}

function answer(onConflict: KeyedSpec['onConflict'], id: number, outcome: Enqueued['outcome']): () => void {
  return () => keys.answered(ask(onConflict), id, outcome);
}

/** @param payloads of the live jobs 1, 2 … */
function reopen(...payloads: string[]): () => void {
  return () => keys.checkReopened(payloads.map((payload, index) => ({ id: index + 1, payload })));
}

describe('where job 1 holds a key', () => {
  beforeEach(() => {
    keys = new KeyLedger(new Checks());
    keys.answered(ask('keep', 'old'), 1, 'created');
  });

  it.each<[Invariant, string, (() => unknown)[]]>([
    [12, 'a second holder is created', [answer('keep', 2, 'created')]],
    [12, 'one that waits is run once more', [answer('runOnceMore', 2, 'created')]],
    [12, 'an open shows two holders', [() => ask('keep'), reopen('old', 'new')]],
    [12, 'a replacement is undone', [answer('replace', 1, 'replaced'), reopen('old')]],
    [12, 'what was replaced runs', [answer('replace', 1, 'replaced'), () => keys.delivered(1, 'old')]],
    [12, 'one that waits is not replaced', [answer('replace', 1, 'duplicate')]],
    [12, 'one that was to be kept is replaced', [answer('keep', 1, 'replaced')]],
    [12, 'a duplicate names a job that was not confirmed', [answer('keep', 2, 'duplicate')]],
    [12, 'a duplicate names a job that has ended', [() => keys.endAsked(1, 'ack')(), answer('keep', 1, 'duplicate')]],
    [3, 'a replacement runs before its answer', [() => ask('replace'), () => keys.delivered(1, 'new')]],
    [2, 'a duplicate was stored', [answer('keep', 1, 'duplicate'), reopen('old', 'new')]],
    [1, 'the job that a duplicate named is gone', [answer('keep', 1, 'duplicate'), reopen()]],
  ])('invariant %i is violated if %s', (invariant, _, steps) => {
    for (const step of steps.slice(0, -1)) step();
    expect(steps.at(-1)).toThrow(`invariant ${invariant},`);
  });

  it('a replacement without an answer may be there or not', () => {
    ask('replace');
    expect(reopen('old')).not.toThrow();
    expect(reopen('new')).not.toThrow();
  });
});
