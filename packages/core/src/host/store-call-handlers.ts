import type { JobDetail, JobEnd, Payload } from '@holdfast/contract';
import type { Done, JobShape } from '../engine/engine-calls.js';
import type { LogEngine } from '../engine/log-engine.js';
import { ClaimedBatchWriter } from '../protocol/claimed-batch.js';
import { withKnownShapes, writeEnqueued } from '../protocol/enqueue-batch.js';
import { buffersOf } from '../protocol/payload-column.js';
import { packQueues } from '../protocol/queue-columns.js';
import {
  readAckBatch,
  readExtendBatch,
  readFailBatch,
  readNoteBatch,
  readReleaseBatch,
  writeSettled,
} from '../protocol/settle-batch.js';
import { ShapeInterner } from '../protocol/shape-column.js';
import type { StoreCalls } from '../protocol/store-messages.js';
import type { CallHandlers, Reply } from './port-server.js';

/** The part of an engine that is reached through a port. */
export type HostedEngine = Pick<LogEngine, keyof LogEngine>;

type JobCallHandlers = CallHandlers<StoreCalls>;

/** What the host adds to the engine's own results. */
export interface HostFacts {
  monotonicMs(): number;
  applicationStallMsMax(): number;
  close(reply: Reply<undefined>): void;
}

/** Each call of StoreCalls, given to the engine. */
export function storeCallHandlers(engine: HostedEngine, facts: HostFacts): JobCallHandlers {
  return { ...enqueueAndClaim(engine, facts), ...settle(engine), ...lookAndMend(engine, facts) };
}

function enqueueAndClaim(engine: HostedEngine, facts: HostFacts): Pick<JobCallHandlers, 'enqueue' | 'claim'> {
  const shapes = new ShapeInterner();
  const claimed = new ClaimedBatchWriter();
  const intern = (shape: JobShape) =>
    shapes.intern(shape.queue, shape.name, shape.priority, shape.maxAttempts, shape.backoff, () => shape);
  return {
    enqueue(batch, reply) {
      engine.enqueue(withKnownShapes(batch, intern), translated(reply, writeEnqueued), batch.request);
      return undefined;
    },
    claim(request, reply) {
      const claim = engine.claim(request, (error, jobs) => {
        if (jobs === undefined) return reply(error);
        const batch = claimed.write(jobs, facts.monotonicMs());
        reply(undefined, batch, buffersOf(batch?.payloads));
      });
      return () => claim.cancel();
    },
  };
}

type SettleName = 'ack' | 'fail' | 'release' | 'extend' | 'note';

function settle(engine: HostedEngine): Pick<JobCallHandlers, SettleName> {
  return {
    ack(batch, reply) {
      engine.ack(readAckBatch(batch), translated(reply, writeSettled));
      return undefined;
    },
    fail(batch, reply) {
      engine.fail(readFailBatch(batch), translated(reply, writeSettled));
      return undefined;
    },
    release(batch, reply) {
      engine.release(readReleaseBatch(batch), translated(reply, writeSettled));
      return undefined;
    },
    extend(batch, reply) {
      engine.extend(readExtendBatch(batch), translated(reply, writeSettled));
      return undefined;
    },
    note(batch, reply) {
      engine.note(readNoteBatch(batch), translated(reply, writeSettled));
      return undefined;
    },
  };
}

function lookAndMend(engine: HostedEngine, facts: HostFacts): Omit<JobCallHandlers, 'enqueue' | 'claim' | SettleName> {
  return {
    act({ act, selection, by }, reply) {
      engine.act(act, selection, by, reply);
      return undefined;
    },
    clone(clone, reply) {
      engine.clone(clone, reply);
      return undefined;
    },
    pause(pause, reply) {
      engine.pause(pause, reply);
      return undefined;
    },
    resume(resume, reply) {
      engine.resume(resume, reply);
      return undefined;
    },
    queues: query(({ after, limit }) => packQueues(engine.queues(after, limit))),
    namedQueues: query(({ names }) => packQueues(engine.namedQueues(names))),
    job: query(({ id }) => withOwnBuffers(engine.job(id))),
    browse: query(({ filter, page }) => engine.browse(filter, page)),
    plan: query((plan) => engine.plan(plan)),
    deadGroups: query(({ filter, page }) => engine.deadGroups(filter, page)),
    workers: query(() => engine.workers()),
    leases: query(({ limit }) => engine.leases(limit)),
    leaseExpiries: query(() => engine.leaseExpiries()),
    metrics: query(() => ({ ...engine.metrics(), applicationStallMsMax: facts.applicationStallMsMax() })),
    histograms: query((request) => engine.histograms(request)),
    storage: query(() => engine.storage()),
    events(request, reply) {
      const pull = engine.events(request, reply);
      return () => pull.cancel();
    },
    waitForEnd(wait, reply) {
      const pending = engine.waitForEnd(wait, translated(reply, withOwnResult));
      return () => pending.cancel();
    },
    snapshot({ directory }, reply) {
      engine.snapshot(directory, reply);
      return undefined;
    },
    close(_args, reply) {
      facts.close(reply);
      return undefined;
    },
  };
}

function translated<From, To>(reply: Reply<To>, translate: (result: From) => To): Done<From> {
  return (error, result) => {
    if (result === undefined) reply(error);
    else reply(undefined, translate(result));
  };
}

/** A question changes nothing, so whatever goes wrong in it concerns only its asker. */
function query<Args, Value>(request: (args: Args) => Value): (args: Args, reply: Reply<Value>) => undefined {
  return (args, reply) => {
    try {
      reply(undefined, request(args));
    } catch (error) {
      reply(error);
    }
  };
}

/** A view into a large buffer would take all of that buffer to the other thread. */
function withOwnBuffers(job: JobDetail | undefined): JobDetail | undefined {
  if (job === undefined) return undefined;
  const result = job.result === undefined ? {} : { result: owned(job.result) };
  return { ...job, payload: owned(job.payload), ...result };
}

function withOwnResult(end: JobEnd): JobEnd {
  return end.state === 'completed' && end.result !== undefined ? { ...end, result: owned(end.result) } : end;
}

function owned(payload: Payload): Payload {
  return typeof payload === 'string' ? payload : Uint8Array.from(payload);
}
