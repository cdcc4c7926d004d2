import type { Enqueued } from '@holdfast/contract';
import { beforeEach, describe, expect, it } from 'vitest';
import { Checks, type Invariant } from './invariants.js';
import { type KeyedSpec, KeyLedger } from './key-ledger.js';

let keys: KeyLedger;

function ask(onConflict: KeyedSpec['onConflict'], payload = 'new'): KeyedSpec {
  return keys.requested({ key: 'k', onConflict, forMs: 0 }, payload);
}

function result(onConflict: KeyedSpec['onConflict'], id: number, outcome: Enqueued['outcome']): () => void {
  return () => keys.confirmed(ask(onConflict), id, outcome);
}

/** @param payloads the payloads of live jobs 1, 2 and so on */
function reopen(...payloads: string[]): () => void {
  return () => keys.checkReopened(payloads.map((payload, index) => ({ id: index + 1, payload })));
}

describe('when job 1 holds a dedupe key', () => {
  beforeEach(() => {
    keys = new KeyLedger(new Checks());
    keys.confirmed(ask('keep', 'old'), 1, 'created');
  });

  it.each<[Invariant, string, (() => unknown)[]]>([
    ['one job per key', 'a second holder is created', [result('keep', 2, 'created')]],
    ['one job per key', 'runOnceMore duplicates a waiting job', [result('runOnceMore', 2, 'created')]],
    ['one job per key', 'an open shows two holders', [() => ask('keep'), reopen('old', 'new')]],
    ['one job per key', 'a replacement is undone', [result('replace', 1, 'replaced'), reopen('old')]],
    ['one job per key', 'a replaced payload runs', [result('replace', 1, 'replaced'), () => keys.delivered(1, 'old')]],
    ['one job per key', 'replace leaves a waiting job unchanged', [result('replace', 1, 'duplicate')]],
    ['one job per key', 'keep replaces the job', [result('keep', 1, 'replaced')]],
    ['one job per key', 'a duplicate names a job that was not confirmed', [result('keep', 2, 'duplicate')]],
    [
      'one job per key',
      'a duplicate names a job that has ended',
      [() => keys.endRequested(1, 'ack')(), result('keep', 1, 'duplicate')],
    ],
    [
      'durable before visible',
      'a replacement runs before it is confirmed',
      [() => ask('replace'), () => keys.delivered(1, 'new')],
    ],
    ['no phantom', 'a duplicate was stored', [result('keep', 1, 'duplicate'), reopen('old', 'new')]],
    ['no loss', 'the job that a duplicate named is gone', [result('keep', 1, 'duplicate'), reopen()]],
  ])('reports "%s" when %s', (invariant, _, steps) => {
    for (const step of steps.slice(0, -1)) step();
    expect(steps.at(-1)).toThrow(`invariant "${invariant}"`);
  });

  it('accepts either outcome of an unconfirmed replacement', () => {
    ask('replace');
    expect(reopen('old')).not.toThrow();
    expect(reopen('new')).not.toThrow();
  });
});
