import { checkKeys } from '@holdfast/contract/rules';
import { expect, it, vi } from 'vitest';
import { CommitCalls } from './commit-calls.js';

it('commits without the mark while the owner is from a release that rejects it', async () => {
  const knownFields = ['jobs', 'writes'];
  const send = vi.fn(async (_name, [change]) => {
    checkKeys('commit', change, knownFields);
    return { outcome: 'committed', firstVersion: 1, firstId: 1 };
  });
  const calls = new CommitCalls({ send, assertAvailable: () => {}, storeTag: 'abcde' } as never);
  const mark = { id: 'abcde-1', token: '000001.00000001', state: 'working' } as const;
  const change = { writes: [{ namespace: 'steps', key: 'job', value: '' }], mark };
  expect(await calls.commit(change)).toMatchObject({ outcome: 'committed' });
  knownFields.push('mark');
  await calls.commit(change);
  expect(send.mock.calls.map(([, [sent]]) => sent.mark)).toEqual([mark, undefined, mark]);
});
