import { type SharingReport, StoreReadOnlyError } from '@holdfast/contract';
import type { Applied, Cancellable, Done, EngineLeaseRef, EnqueueResult, JobShape } from '../engine/engine-calls.js';
import type { LogEngine } from '../engine/log-engine.js';
import { withKnownShapes, writeEnqueued } from '../protocol/enqueue-batch.js';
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
import type { SettledBatch } from '../protocol/store-messages.js';
import type { CallHandlers, CancelCall, Reply } from './port-server.js';

type HotCall = Exclude<CallName<'custom'>, 'close'>;

type EngineLifecycle = Pick<LogEngine, 'storeTag' | 'full' | 'endTurn' | 'catchUp' | 'expireLeases' | 'close'>;
type ReadOnlyEngine = EngineLifecycle & EngineMethods<'query' | 'wait'> & { readonly readOnly: true };
export type WritableEngine = EngineLifecycle &
  EngineMethods<MethodKind> &
  Pick<LogEngine, HotCall | 'releaseOwnLeases' | 'latestSyncMs'> & { readonly readOnly?: false };

/** What a host needs from an engine. Most of it is derived from `STORE_CALLS`. */
export type HostedEngine = ReadOnlyEngine | WritableEngine;

/** What the handlers need from the host itself. */
export interface HostServices {
  readonly claim: StoreCallHandlers['claim'];
  applicationStallMsMax(): number;
  sharingReport(): SharingReport | undefined;
  close(reply: Reply<undefined>): void;
  /** Set for a client in another process. Records the result of a write, in case the engine ends before it replies. */
  readonly writeReceipt?: (call: number, result: unknown, leases?: readonly EngineLeaseRef[]) => void;
}

type StoreCallHandlers = CallHandlers<StoreCalls>;
type Handler = (args: unknown[], reply: Reply<unknown>, call: number) => CancelCall | undefined;

/** Creates a handler for every row of `STORE_CALLS`. */
export function storeCallHandlers(engine: HostedEngine, host: HostServices): StoreCallHandlers {
  const handlers: Record<string, Handler> = {};
  for (const [name, spec] of Object.entries(STORE_CALLS)) {
    if (engine.readOnly && spec.access === 'write') handlers[name] = rejectWrite;
    else if (spec.kind !== 'custom') handlers[name] = methodHandler(spec, host, (args) => invoke(engine, name, args));
  }
  handlers.metrics = methodHandler(STORE_CALLS.metrics, host, () => ({
    ...engine.metrics(),
    applicationStallMsMax: host.applicationStallMsMax(),
  }));
  handlers.storage = methodHandler(STORE_CALLS.storage, host, () => {
    const sharing = host.sharingReport();
    return sharing === undefined ? engine.storage() : { ...engine.storage(), sharing };
  });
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

function methodHandler(
  spec: MethodSpec<MethodKind, unknown[], unknown>,
  host: HostServices,
  method: (args: unknown[]) => unknown,
): Handler {
  const { kind, encode = (value) => value } = spec;
  return (args, reply, call) => {
    if (kind === 'command') return void method([...args, encoding(reply, encode), receipt(host, call, encode)]);
    if (kind === 'wait') {
      const pending = method([...args, encoding(reply, encode)]) as Cancellable;
      return () => pending.cancel();
    }
    // A query changes nothing, so even an unexpected error fails only this call and not the engine.
    try {
      reply(undefined, encode(method(args)));
    } catch (error) {
      reply(error);
    }
    return undefined;
  };
}

function hotHandlers(engine: WritableEngine, host: HostServices): Pick<StoreCallHandlers, HotCall> {
  const shapes = new ShapeInterner();
  const intern = (shape: JobShape) => shapes.intern(shape);
  const settled = (reply: Reply<SettledBatch>, call: number) =>
    [encoding(reply, writeSettled), receipt(host, call, writeSettled)] as const;
  const enqueued = (result: EnqueueResult) => writeEnqueued(result, engine.latestSyncMs);
  return {
    enqueue(batch, reply, call) {
      const jobs = withKnownShapes(batch, intern);
      engine.enqueue(jobs, encoding(reply, enqueued), receipt(host, call, writeEnqueued));
      return undefined;
    },
    claim: host.claim,
    ack: (batch, reply, call) => void engine.ack(readAckBatch(batch), ...settled(reply, call)),
    fail: (batch, reply, call) => void engine.fail(readFailBatch(batch), ...settled(reply, call)),
    release: (batch, reply, call) => void engine.release(readReleaseBatch(batch), ...settled(reply, call)),
    note: (batch, reply, call) => void engine.note(readNoteBatch(batch), ...settled(reply, call)),
    // An extension is not logged and can be repeated, so it needs no receipt.
    extend: (batch, reply) => void engine.extend(readExtendBatch(batch), encoding(reply, writeSettled)),
  };
}

function receipt<Value>(
  { writeReceipt }: HostServices,
  call: number,
  encode: (value: Value) => unknown,
): Applied<Value> | undefined {
  return writeReceipt && ((value) => writeReceipt(call, encode(value)));
}

/** Adapts a reply to an engine callback that encodes the result. */
function encoding<Value, Result>(reply: Reply<Result>, encode: (value: Value) => Result): Done<Value> {
  return (error, value) => {
    if (value === undefined) reply(error);
    else reply(undefined, encode(value));
  };
}
