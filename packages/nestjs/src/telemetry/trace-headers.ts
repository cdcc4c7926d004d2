import { type JobHeaders, type NewJob } from '@holdfast/contract';
import { checkEnqueue, checkedExtras } from '@holdfast/contract/internal';
import type * as OpenTelemetry from '@opentelemetry/api';

/** The span that a job's headers name as its origin, if any. */
export function creationContextOf(
  api: typeof OpenTelemetry,
  { headers }: Pick<NewJob, 'headers'>,
): OpenTelemetry.SpanContext | undefined {
  const context = api.trace.getSpanContext(api.propagation.extract(api.ROOT_CONTEXT, headers ?? {}));
  return context !== undefined && api.isSpanContextValid(context) ? context : undefined;
}

/**
 * Adds the active context to the jobs' headers. Tracing must never prevent an enqueue, so headers that do not fit are
 * dropped, longest first; that is usually the baggage.
 */
export function withActiveContext(api: typeof OpenTelemetry, jobs: readonly NewJob[]): readonly NewJob[] {
  const all = activeHeaders(api);
  // A job that names its own trace must not get the `tracestate` of another one.
  const sources = jobs.map((job) => (creationContextOf(api, job) === undefined ? all : activeBaggage(api)));
  const names = Object.keys(all).sort((one, other) => all[one]!.length - all[other]!.length);
  for (; names.length > 0; names.pop()) {
    const traced = jobs.map((job, index) => {
      const added = Object.entries(sources[index]!).filter(([name]) => names.includes(name));
      return { ...job, headers: { ...Object.fromEntries(added), ...job.headers } };
    });
    if (areWithinLimits(traced)) return traced;
  }
  return jobs;
}

function activeBaggage(api: typeof OpenTelemetry): JobHeaders {
  const headers = api.context.with(api.trace.deleteSpan(api.context.active()), () => activeHeaders(api));
  // Sentry names a trace even without a span, and its baggage describes that trace.
  return creationContextOf(api, { headers }) === undefined ? headers : {};
}

/** Sentry's propagator injects only the active context, and prints a warning for any other. */
function activeHeaders(api: typeof OpenTelemetry): JobHeaders {
  const headers: Record<string, string> = {};
  api.propagation.inject(api.context.active(), headers);
  return headers;
}

function areWithinLimits(jobs: readonly NewJob[]): boolean {
  try {
    checkEnqueue(jobs);
    for (const [index, job] of jobs.entries()) checkedExtras(job, index);
    return true;
  } catch {
    // If the job itself is invalid, the store reports that.
    return false;
  }
}
