import { StoreReadOnlyError } from '@holdfast/contract';
import { expect, it, vi } from 'vitest';
import { type CallName, STORE_CALLS } from '../protocol/store-calls.js';
import { type HostedEngine, storeCallHandlers } from './store-call-handlers.js';

const WRITES = (Object.keys(STORE_CALLS) as CallName[]).filter((name) => STORE_CALLS[name].access === 'write');

it('rejects every write to a read-only engine, but serves queries and close', () => {
  const engine = { readOnly: true, workers: () => [] } as unknown as HostedEngine;
  const close = vi.fn();
  const handlers = storeCallHandlers(engine, { applicationStallMsMax: () => 0, close });
  const call = (name: CallName) => {
    const reply = vi.fn();
    handlers[name]([] as never, reply);
    return reply.mock.calls;
  };
  for (const name of WRITES.filter((write) => write !== 'close')) {
    expect(call(name), name).toEqual([[expect.any(StoreReadOnlyError)]]);
  }
  expect(call('workers')).toEqual([[undefined, []]]);
  call('close');
  expect(close).toHaveBeenCalledOnce();
});
