import { settled, VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import type { Job } from '../queue/worker/handler.js';
import { serveHandlers } from './handler-server.js';

const MODULE = 'data:text/javascript,export default (_, { signal, extend }) => ({ signal, extending: extend() })';
const RUN = { run: 1, job: { name: 'send' } as Job, context: { token: 't', attempt: 1, worker: 'tester' } };

it('tells an attempt that has ended nothing that was on its way: what it threw then would hit the next one', async () => {
  let hear: (value: unknown) => void = () => {};
  const returned = new Promise((resolve) => {
    hear = resolve;
  });
  const server = serveHandlers(MODULE, new VirtualClock(), (message) => {
    if (message.kind === 'returned') hear(message.value);
  });
  server.hear({ kind: 'run', hasDefaultCodec: false, ...RUN });
  const { signal, extending } = (await returned) as { signal: AbortSignal; extending: Promise<void> };
  const refusals: unknown[] = [];
  extending.catch((error) => refusals.push(error));
  await settled();
  server.hear({ kind: 'abort', reason: 'cancelled' });
  server.hear({ kind: 'extended', call: 1, thrown: { kind: 'aborted' } });
  await settled();
  expect([signal.aborted, refusals]).toEqual([false, []]);
});
