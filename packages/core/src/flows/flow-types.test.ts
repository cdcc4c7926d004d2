import { expect, expectTypeOf, it } from 'vitest';
import { FlowFixture } from '../../test/flows/flow-fixture.js';
import { Queue } from '../producer/queue.js';

it('checks keys and payloads at compile time', async () => {
  const { store, flows } = new FlowFixture();
  const queue = new Queue<{ send: { to: string } }>('mail', { store });
  const a = queue.draft('send', { to: 'ada' });
  const { jobs } = await flows.enqueue({ a, b: queue.draft('send', { to: 'bo' }, { after: ['a'] }) });
  expectTypeOf<keyof typeof jobs>().toEqualTypeOf<'a' | 'b'>();
  // @ts-expect-error The flow has no such key.
  await expect(flows.enqueue({ a, b: queue.draft('send', { to: 'bo' }, { after: ['c'] }) })).rejects.toThrow('"c"');
  // @ts-expect-error The payload has the wrong type.
  queue.draft('send', { to: 1 });
});

it('accepts keys that are known only at run time', async () => {
  const { queue, flows } = new FlowFixture();
  const parts = Object.fromEntries([1, 2].map((part) => [`part-${part}`, queue.draft('part', part)]));
  const { jobs } = await flows.enqueue({ ...parts, all: queue.draft('all', null, { after: Object.keys(parts) }) });
  expect(Object.keys(jobs)).toEqual(['part-1', 'part-2', 'all']);
});
