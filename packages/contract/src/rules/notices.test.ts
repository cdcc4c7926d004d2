import { describe, expect, it } from 'vitest';
import { type Notice, noticeKey, noticeValue, parseNotice } from './notices.js';
import { checkCommitInTransaction, checkedCommit } from './validation/entries.js';

const head = { tag: 'f1.2', atMs: 1_700_000_000_000 };

describe('a notice', () => {
  it.each<Notice>([
    { ...head, event: 'completed' },
    { ...head, event: 'completed', result: '' },
    { ...head, event: 'completed', result: 'a b\n\0😀' },
    { ...head, event: 'completed', result: new Uint8Array([0, 10, 255]) },
    { ...head, event: 'completed', resultLost: true },
    { ...head, event: 'dead', error: { class: 'Type Error', message: 'one\ntwo' } },
    { ...head, event: 'cancelled' },
    { ...head, event: 'removed' },
    { ...head, event: 'revived' },
  ])('is restored from its value: %j', (notice) => {
    expect(parseNotice(noticeValue(notice))).toEqual(notice);
  });

  it.each(['', 'tag', 'tag soon completed\n', 'tag 1 paused\n'])('is not read from %j', (value) => {
    expect(parseNotice(value)).toBeUndefined();
  });

  it('has a key that sorts by number', () => {
    expect([10, 9, 2 ** 53 - 1].map(noticeKey).sort()).toEqual([9, 10, 2 ** 53 - 1].map(noticeKey));
  });
});

describe('a commit', () => {
  const write = { namespace: 'n', key: 'k', value: 'v', ifVersion: null };
  const job = { queue: 'q', name: 'n', payload: '' };

  it.each([
    [{ writes: [{ ...write, jobs: [{ ...job, noticeTag: 'a b' }] }] }, 'noticeTag'],
    [{ writes: [{ ...write, jobs: [{ ...job, suspended: 1 }] }] }, 'suspended'],
    [{ writes: [write], decide: [{ id: 'a', to: 'run' }] }, 'commit.decide[0].to'],
    [{ writes: [write], decide: ['resume', 'cancel'].map((to) => ({ id: 'a', to })) }, 'commit.decide[1].id'],
  ])('rejects %j', (change, field) => {
    expect(() => checkedCommit(change as never)).toThrow(field);
  });

  it('can only create entries within a transaction', () => {
    expect(() => checkCommitInTransaction({ writes: [write] })).not.toThrow();
    expect(() => checkCommitInTransaction({ writes: [{ ...write, ifVersion: '1' }] })).toThrow('only create entries');
    expect(() => checkCommitInTransaction({ writes: [write], decide: [] })).toThrow('only create entries');
  });
});
