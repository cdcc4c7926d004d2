import { CancelJob, JobAbortedError, JobTimeoutError, type NewJob, RateLimited, Snooze } from '@holdfast/contract';
import { invalidValue, optionOf } from '@holdfast/contract/internal';
import { type JobContext } from '@holdfast/core';
import { type AroundStep, handlerCallOf, isCausedByAbort, signalOf, toJobError } from '@holdfast/core/internal';
import type * as OpenTelemetry from '@opentelemetry/api';
import { type EnqueueInterceptor } from '../connection/enqueue-interceptor.js';
import { type HoldfastOptions } from '../holdfast-options.js';
import { ROOT_OPTIONS } from '../option-rules.js';
import { creationContextOf, withActiveContext } from './trace-headers.js';

export interface Tracing {
  readonly onEnqueue: EnqueueInterceptor;
  readonly around: NonNullable<HoldfastOptions['around']>;
}

/**
 * OpenTelemetry spans that follow the semantic conventions for messaging: one for each enqueue call, attempt and
 * step. The trace context travels in the job's headers.
 * @throws InvalidArgumentError when `@opentelemetry/api` is not installed.
 */
export async function startTracing(): Promise<Tracing> {
  const api = await loadApi();
  const tracer = api.trace.getTracer('@holdfast/nestjs');
  return { onEnqueue: traceEnqueues(api, tracer), around: traceAttempts(api, tracer) };
}

async function loadApi(): Promise<typeof OpenTelemetry> {
  try {
    return await import('@opentelemetry/api');
  } catch (cause) {
    const error = invalidValue(
      optionOf(ROOT_OPTIONS, 'tracing'),
      true,
      'false unless @opentelemetry/api is installed',
      'Run: npm install @opentelemetry/api',
    );
    error.cause = cause;
    throw error;
  }
}

function traceEnqueues(api: typeof OpenTelemetry, tracer: OpenTelemetry.Tracer): Tracing['onEnqueue'] {
  return (jobs, enqueue) => {
    // A flow can span queues, and then has no single destination.
    const queue = jobs.every((job) => job.queue === jobs[0]!.queue) ? jobs[0]?.queue : undefined;
    const links = linksTo(api, jobs);
    const options = {
      // The span is a producer only if a job carries its context.
      kind: links.length < jobs.length ? api.SpanKind.PRODUCER : api.SpanKind.CLIENT,
      links,
      attributes: {
        ...messaging(queue, 'enqueue', 'send'),
        ...(jobs.length === 1
          ? { 'messaging.holdfast.job.name': jobs[0]!.name }
          : { 'messaging.batch.message_count': jobs.length }),
      },
    };
    return tracer.startActiveSpan(queue === undefined ? 'enqueue' : `enqueue ${queue}`, options, async (span) => {
      try {
        const results = await enqueue(withActiveContext(api, jobs));
        if (results.length === 1) span.setAttribute('messaging.message.id', results[0]!.id);
        return results;
      } catch (error) {
        recordFailure(api, span, error, errorType(error));
        throw error;
      } finally {
        span.end();
      }
    });
  };
}

function traceAttempts(api: typeof OpenTelemetry, tracer: OpenTelemetry.Tracer): Tracing['around'] {
  return (job, context, work, chunk) => {
    // The jobs of a chunk come from different traces, so its span has links but no parent.
    const parent = api.propagation.extract(api.ROOT_CONTEXT, (chunk ? undefined : job.headers) ?? {});
    const ofOneJob = {
      'messaging.message.id': job.id,
      'messaging.holdfast.job.attempt': context.attempt,
    };
    const attributes = {
      ...messaging(job.queue, 'process', 'process'),
      'messaging.client.id': context.worker,
      'messaging.holdfast.job.name': job.name,
      ...(chunk ? { 'messaging.batch.message_count': chunk.length } : ofOneJob),
    };
    const options = { kind: api.SpanKind.CONSUMER, links: linksTo(api, chunk ?? [job]), attributes };
    return tracer.startActiveSpan(`process ${job.queue}`, options, parent, (span) => {
      const call = handlerCallOf(context);
      if (call !== undefined) call.aroundStep = traceSteps(api, tracer, span, context);
      return endAfter(api, span, context, work);
    });
  };
}

function traceSteps(
  api: typeof OpenTelemetry,
  tracer: OpenTelemetry.Tracer,
  attempt: OpenTelemetry.Span,
  context: JobContext,
): AroundStep {
  const parent = api.trace.setSpan(api.context.active(), attempt);
  return ({ name, kind }, work) => {
    const attributes = { 'messaging.holdfast.step.name': name, 'messaging.holdfast.step.kind': kind };
    return tracer.startActiveSpan(`step ${name}`, { attributes }, parent, (span) => endAfter(api, span, context, work));
  };
}

async function endAfter<Result>(
  api: typeof OpenTelemetry,
  span: OpenTelemetry.Span,
  context: JobContext,
  work: () => Promise<Result>,
): Promise<Result> {
  try {
    return await work();
  } catch (thrown) {
    if (thrown instanceof RateLimited) span.setAttribute('messaging.holdfast.retry_after_ms', thrown.retryAfterMs);
    const type = attemptErrorType(thrown, signalOf(context));
    if (type !== undefined) recordFailure(api, span, thrown, type);
    throw thrown;
  } finally {
    span.end();
  }
}

function linksTo(api: typeof OpenTelemetry, jobs: readonly Pick<NewJob, 'headers'>[]): OpenTelemetry.Link[] {
  return jobs.flatMap((job) => {
    const context = creationContextOf(api, job);
    return context === undefined ? [] : [{ context }];
  });
}

function messaging(queue: string | undefined, operation: string, type: string): OpenTelemetry.Attributes {
  return {
    'messaging.system': 'holdfast',
    ...(queue === undefined ? {} : { 'messaging.destination.name': queue }),
    'messaging.operation.name': operation,
    'messaging.operation.type': type,
  };
}

function recordFailure(api: typeof OpenTelemetry, span: OpenTelemetry.Span, error: unknown, type: string): void {
  span.setAttribute('error.type', type);
  const { class: name, message, stack } = toJobError(error);
  span.recordException({ name, message, ...(stack === undefined ? {} : { stack }) });
  span.setStatus({ code: api.SpanStatusCode.ERROR, message: stack === undefined ? message : `${name}: ${message}` });
}

/** `undefined` if the attempt did not fail: the job was snoozed, rate limited, cancelled, or released at shutdown. */
function attemptErrorType(thrown: unknown, { reason: abort }: AbortSignal): string | undefined {
  if (thrown instanceof Snooze || thrown instanceof RateLimited || thrown instanceof CancelJob) return undefined;
  if (thrown instanceof JobAbortedError && thrown.reason === 'shutdown') return undefined;
  if (!(abort instanceof JobAbortedError) || !isCausedByAbort(thrown, abort)) return errorType(thrown);
  if (abort.reason === 'timeout') return JobTimeoutError.name;
  return abort.reason === 'leaseLost' ? JobAbortedError.name : undefined;
}

/** The error's class, or the conventions' fallback value. */
function errorType(thrown: unknown): string {
  return thrown instanceof Error ? toJobError(thrown).class : '_OTHER';
}
