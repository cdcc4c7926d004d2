import { DEFAULT_COST, headersForPrevious, isFlowMemberTag } from '@holdfast/contract/internal';
import type { RecordOptions } from '../../state/records/enqueue-options.js';
import { PAYLOAD_BYTES, PAYLOAD_TEXT } from '../../state/records/enqueue-record.js';
import type { EngineJob, EngineJobs, FlowOptions, JobShape, PayloadColumn } from '../engine-calls.js';

/**
 * Converts job objects to the engine's columnar form. Binary payloads are copied, so the caller may reuse its buffers.
 * @param request covers all the jobs
 */
export function inColumns(jobs: readonly EngineJob[], request?: { id: string; fingerprint: string }): EngineJobs {
  const shapes = [...new Set(jobs.map(({ shape }) => shape))];
  const delaysMs = numbersOf(jobs.map(({ delayMs }) => delayMs));
  const runAtsMs = numbersOf(jobs.map(({ runAtMs }) => runAtMs));
  const expiresInMs = numbersOf(jobs.map((job) => job.expiresInMs));
  const costs = numbersOf(jobs.map(({ cost }) => cost));
  return {
    shapes: { shapes, places: Uint32Array.from(jobs, ({ shape }) => shapes.indexOf(shape)) },
    payloads: payloadsOf(jobs),
    ...(delaysMs && { delaysMs }),
    ...(runAtsMs && { runAtsMs }),
    ...(expiresInMs && { expiresInMs }),
    ...(costs && { costs }),
    ...given('extras', jobs),
    ...given('dedupes', jobs),
    ...given('groups', jobs),
    ...given('cloneOrigins', jobs),
    ...(request && {
      requests: {
        ids: { text: request.id, lengths: Uint32Array.of(request.id.length) },
        fingerprints: request.fingerprint,
        ranges: Uint32Array.of(0, jobs.length),
      },
    }),
  };
}

export function countOf(jobs: EngineJobs): number {
  return jobs.payloads.lengths.length;
}

export function shapeOf({ shapes: { shapes, places } }: EngineJobs, index: number): JobShape {
  return shapes[places === undefined ? 0 : places[index]!]!;
}

/** Returns `PAYLOAD_TEXT` or `PAYLOAD_BYTES`. */
export function encodingOf({ payloads }: EngineJobs, index: number): number {
  return payloads.kinds?.[index] ?? PAYLOAD_TEXT;
}

/** A start time in the past becomes now, because a job cannot have waited before it was enqueued. */
export function runAtMsOf({ runAtsMs, delaysMs }: EngineJobs, index: number, nowMs: number): number {
  const runAtMs = numberAt(runAtsMs, index);
  if (runAtMs !== undefined) return Math.max(Math.ceil(runAtMs), nowMs);
  return nowMs + Math.ceil(numberAt(delaysMs, index) ?? 0);
}

/** Returns 0 if the job never expires. */
export function expiresAtMsOf({ expiresInMs }: EngineJobs, index: number, nowMs: number): number {
  const ms = numberAt(expiresInMs, index);
  return ms === undefined ? 0 : nowMs + Math.ceil(ms);
}

/** Whether no job needs the options section of its record. */
export function hasNoOptions({ expiresInMs, extras, dedupes, groups, costs, cloneOrigins }: EngineJobs): boolean {
  return (expiresInMs ?? extras ?? dedupes ?? groups ?? costs ?? cloneOrigins) === undefined;
}

/** Returns the options section of a job's record, for the case that no other job holds its dedupe key. */
export function optionsOf(jobs: EngineJobs, index: number, nowMs: number): RecordOptions {
  const cost = numberAt(jobs.costs, index);
  const dedupe = jobs.dedupes?.[index];
  return {
    expiresAtMs: expiresAtMsOf(jobs, index, nowMs),
    extras: jobs.extras?.[index],
    dedupe,
    debounce: dedupe?.onConflict === 'debounce' ? { sinceMs: nowMs, isCapped: false } : undefined,
    group: jobs.groups?.[index],
    cost: cost === DEFAULT_COST ? undefined : cost,
    cloneOrigin: jobs.cloneOrigins?.[index],
  };
}

export function withFlowOptions(options: RecordOptions, { suspended, noticeTag }: FlowOptions): RecordOptions {
  if (noticeTag === undefined) return { ...options, suspended };
  return {
    ...options,
    suspended,
    hasNoticeTag: true,
    isFlowMember: isFlowMemberTag(noticeTag),
    extras: { ...options.extras, noticeTag },
  };
}

/** Adds the headers from which the previous release reads a job's facts. `undefined` stands for no options. */
export function withHeadersForPrevious(
  jobs: EngineJobs,
  options: readonly RecordOptions[] | undefined,
): readonly RecordOptions[] | undefined {
  const needsNone = (shape: JobShape) => headersForPrevious(shape, shape.levels) === undefined;
  if (jobs.extras === undefined && jobs.shapes.shapes.every(needsNone)) return options;
  return Array.from({ length: countOf(jobs) }, (_, index) => {
    const { maxAttempts, backoff, levels } = shapeOf(jobs, index);
    const storedHeaders = headersForPrevious({ maxAttempts, backoff, ...jobs.extras?.[index] }, levels);
    return { ...options?.[index], storedHeaders };
  });
}

function numberAt(column: Float64Array | undefined, index: number): number | undefined {
  const value = column?.[index];
  return value === undefined || Number.isNaN(value) ? undefined : value;
}

function numbersOf(values: readonly (number | undefined)[]): Float64Array | undefined {
  if (values.every((value) => value === undefined)) return undefined;
  return Float64Array.from(values, (value) => value ?? Number.NaN);
}

function payloadsOf(jobs: readonly EngineJob[]): PayloadColumn {
  const payloads = jobs.map(({ payload }) => payload);
  const texts = payloads.filter((payload) => typeof payload === 'string');
  const lengths = Uint32Array.from(payloads, ({ length }) => length);
  if (texts.length === payloads.length) return { text: texts.join(''), lengths };
  const kinds = Uint8Array.from(payloads, (payload) => (typeof payload === 'string' ? PAYLOAD_TEXT : PAYLOAD_BYTES));
  const bytes = new Uint8Array(Buffer.concat(payloads.filter((payload) => typeof payload !== 'string')));
  return { text: texts.join(''), lengths, kinds, bytes };
}

function given(
  column: 'extras' | 'dedupes' | 'groups' | 'cloneOrigins',
  jobs: readonly EngineJob[],
): Partial<EngineJobs> {
  const of = { extras: 'extras', dedupes: 'dedupe', groups: 'group', cloneOrigins: 'cloneOrigin' } as const;
  const values = jobs.map((job) => job[of[column]]);
  return values.every((value) => value === undefined) ? {} : { [column]: values };
}
