import { StoreReadOnlyError } from '@holdfast/contract';
import type { Cancellable, Done, JobShape } from '../engine/engine-calls.js';
import type { LogEngine } from '../engine/log-engine.js';
import { ClaimedBatchWriter } from '../protocol/claimed-batch.js';
import { withKnownShapes, writeEnqueued } from '../protocol/enqueue-batch.js';
import { buffersOf } from '../protocol/payload-column.js';
import {
  readAckBatch,
  readExtendBatch,
  readFailBatch,
  readNoteBatch,
  readReleaseBatch,
  writeSettled,
} from '../protocol/settle-batch.js';
import { ShapeInterner } from '../protocol/shape-column.js';
import {
  type CallName,
  type EngineMethods,
  type MethodKind,
  type MethodSpec,
  STORE_CALLS,
  type StoreCalls,
} from '../protocol/store-calls.js';
import type { CallHandlers, CancelCall, Reply } from './port-server.js';

type HotCall = Exclude<CallName<'custom'>, 'close'>;

type EngineLifecycle = Pick<LogEngine, 'storeTag' | 'full' | 'endTurn' | 'catchUp' | 'expireLeases' | 'close'>;
type ReadOnlyEngine = EngineLifecycle & EngineMethods<'query' | 'wait'> & { readonly readOnly: true };
export type WritableEngine = EngineLifecycle &
  EngineMethods<MethodKind> &
  Pick<LogEngine, HotCall> & { readonly readOnly?: false };

/** What a host needs from an engine. Most of it is derived from `STORE_CALLS`. */
export type HostedEngine = ReadOnlyEngine | WritableEngine;

/** What the handlers need from the host itself. */
export interface HostServices {
  monotonicMs(): number;
  applicationStallMsMax(): number;
  close(reply: Reply<undefined>): void;
}

type StoreCallHandlers = CallHandlers<StoreCalls>;
type Handler = (args: unknown[], reply: Reply<unknown>) => CancelCall | undefined;

/** Creates a handler for every row of `STORE_CALLS`. */
export function storeCallHandlers(engine: HostedEngine, host: HostServices): StoreCallHandlers {
  const handlers: Record<string, Handler> = {};
  for (const [name, spec] of Object.entries(STORE_CALLS)) {
    if (engine.readOnly && spec.access === 'write') handlers[name] = rejectWrite;
    else if (spec.kind !== 'custom') handlers[name] = methodHandler(spec, (args) => invoke(engine, name, args));
  }
  handlers.metrics = methodHandler(STORE_CALLS.metrics, () => ({
    ...engine.metrics(),
    applicationStallMsMax: host.applicationStallMsMax(),
  }));
  return {
    // Together with the hot calls and `close` below, the loop has covered every row.
    ...(handlers as unknown as StoreCallHandlers),
    ...(engine.readOnly ? {} : hotHandlers(engine, host)),

    close: (_args, reply) => void host.close(reply),
  };
}

const rejectWrite: Handler = (_args, reply) => void reply(new StoreReadOnlyError());

/** `HostedEngine` guarantees that the method exists and takes these arguments. */
function invoke(engine: HostedEngine, name: string, args: unknown[]): unknown {
  return Reflect.apply(Reflect.get(engine, name), engine, args);
}

function methodHandler(spec: MethodSpec<MethodKind, unknown[], unknown>, call: (args: unknown[]) => unknown): Handler {
  const { kind, encode = (value) => value } = spec;
  return (args, reply) => {
    if (kind !== 'query') {
      const pending = call([...args, encoding(reply, encode)]);
      return kind === 'wait' ? () => (pending as Cancellable).cancel() : undefined;
    }
    // A query changes nothing, so even an unexpected error fails only this call and not the engine.
    try {
      reply(undefined, encode(call(args)));
    } catch (error) {
      reply(error);
    }
    return undefined;
  };
}

function hotHandlers(engine: WritableEngine, host: HostServices): Pick<StoreCallHandlers, HotCall> {
  const shapes = new ShapeInterner();
  const claimed = new ClaimedBatchWriter();
  const intern = (shape: JobShape) =>
    shapes.intern(shape.queue, shape.name, shape.priority, shape.maxAttempts, shape.backoff, () => shape);
  return {
    enqueue: (batch, reply) =>
      void engine.enqueue(withKnownShapes(batch, intern), encoding(reply, writeEnqueued), batch.request),
    claim(request, reply) {
      const claim = engine.claim(request, (error, jobs) => {
        if (jobs === undefined) return reply(error);
        const batch = claimed.write(jobs, host.monotonicMs());
        reply(undefined, batch, buffersOf(batch?.payloads));
      });
      return () => claim.cancel();
    },
    ack: (batch, reply) => void engine.ack(readAckBatch(batch), encoding(reply, writeSettled)),
    fail: (batch, reply) => void engine.fail(readFailBatch(batch), encoding(reply, writeSettled)),
    release: (batch, reply) => void engine.release(readReleaseBatch(batch), encoding(reply, writeSettled)),
    extend: (batch, reply) => void engine.extend(readExtendBatch(batch), encoding(reply, writeSettled)),
    note: (batch, reply) => void engine.note(readNoteBatch(batch), encoding(reply, writeSettled)),
  };
}

/** Adapts a reply to an engine callback that encodes the result. */
function encoding<Value, Result>(reply: Reply<Result>, encode: (value: Value) => Result): Done<Value> {
  return (error, value) => {
    if (value === undefined) reply(error);
    else reply(undefined, encode(value));
  };
}
