import { AsyncLocalStorage } from 'node:async_hooks';
import { VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Job } from '../worker/handlers/handler.js';
import { serveHandlers } from './handler-server.js';

const MODULE =
  'data:text/javascript,export default ({ payload }, { signal, extend }) => void payload(signal, extend())';
const RUN = { run: 1, job: { name: 'send' } as Job, context: { token: 't', attempt: 1, worker: 'tester' } };

it('ignores an abort or a reply that arrives after the attempt has ended', async () => {
  const returned = Promise.withResolvers<void>();
  const server = serveHandlers(MODULE, new VirtualClock(), ({ kind }) => kind === 'returned' && returned.resolve());
  const payload = vi.fn();
  server.receive({ kind: 'run', hasDefaultCodec: false, ...RUN, job: { ...RUN.job, payload } });
  await returned.promise;
  const [signal, extending] = payload.mock.lastCall;
  const rejections: unknown[] = [];
  extending.catch((error) => rejections.push(error));
  await settled();
  server.receive({ kind: 'abort', reason: 'cancelled' });
  server.receive({ kind: 'reply', call: 1, thrown: { kind: 'aborted' } });
  await settled();
  expect([signal.aborted, rejections]).toEqual([false, []]);
});

it("warns when a handler reads a property of BullMQ's jobs, and passes on the whole job", async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const received = Promise.withResolvers<Job & { data?: unknown }>();
  const job = { ...RUN.job, queue: 'mail', group: 'acme', payload: received.resolve };
  const server = serveHandlers(
    'data:text/javascript,export default (job) => job.payload(job)',
    new VirtualClock(),
    () => {},
  );
  server.receive({ kind: 'run', hasDefaultCodec: false, ...RUN, job });
  expect(await received.promise).toEqual(job);
  expect(warn).not.toHaveBeenCalled();
  expect((await received.promise).data).toBeUndefined();
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/"mail".*job\.payload/), expect.anything());
});

it('starts each attempt in a fresh async context', async () => {
  const tenant = new AsyncLocalStorage<string>();
  const module = 'data:text/javascript,export default ({ payload }) => payload()';
  const inherited: unknown[] = [];
  const payload = () => {
    inherited.push(tenant.getStore());
    tenant.enterWith('acme');
  };
  const job = { name: 'send', payload } as Job;
  const start = (run: number) => server.receive({ kind: 'run', hasDefaultCodec: false, ...RUN, job, run });
  const server = serveHandlers(module, new VirtualClock(), ({ run }) => run === 1 && start(2));
  start(1);
  await expect.poll(() => inherited).toEqual([undefined, undefined]);
});
