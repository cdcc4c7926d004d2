import { isUtf8 } from 'node:buffer';
import type { Payload } from '@holdfast/contract';
import { UNRECORDED_LEVELS } from '@holdfast/contract/internal';
import { formatId, formatToken } from '../../identity.js';
import { locationOffset } from '../../log/format/segment-name.js';
import { type LogRecord, SKIPPABLE } from '../../log/log-record.js';
import { STATE, stateName } from '../../state/jobs/job-state.js';
import { decodeTemplate } from '../../state/jobs/shape.js';
import { readCorrection } from '../../state/records/correction-record.js';
import {
  decodeCloneOrigin,
  decodeExtras,
  decodePayload,
  type EnqueueFields,
  readEnqueue,
  templateOf,
} from '../../state/records/enqueue-record.js';
import { type EnqueueResult, OUTCOMES } from '../../state/records/enqueue-result.js';
import { DELETED } from '../../state/records/entry-record.js';
import { decodeAck, isResultLost } from '../../state/records/lease-records.js';
import { type DecodedMove, moveHistory } from '../../state/records/move-record.js';
import type { NoteFields } from '../../state/records/note-record.js';
import { bodyOf, bytesOf, type RecordBody, RecordError } from '../../state/records/record-body.js';
import { RECORD_DESCRIPTORS, type RecordFields, recordName } from '../../state/records/record-descriptors.js';
import { RECORD, type RecordName } from '../../state/records/record-kinds.js';
import type { Remembered } from '../../state/records/remembered-record.js';
import { hex } from './describe-header.js';

export interface RecordView {
  /** The store's tag, which prefixes public job ids. */
  readonly tag: string;
  /** Whether to include payloads, results and undecoded bodies. */
  readonly payload: boolean;
}

interface ItemFields {
  readonly id: number;
}

/**
 * One line of output: the fields from docs/reference/log-format.md, plus ids and tokens in their public form. Undefined
 * values are omitted from the JSON. Head and body are separate to avoid copying, since a log has millions of records.
 */
export interface RecordLine {
  readonly head: Record<string, unknown>;
  readonly body: Body;
}

/** A decoded record body. It has `id` if it refers to one job, or `items` if it can refer to many. */
interface Body extends Readonly<Record<string, unknown>> {
  readonly id?: number;
  readonly items?: readonly ItemFields[];
}

/** Offset of a record's checksum, relative to its body. */
const CRC_AT = -8;

type Describers = {
  readonly [Name in RecordName]: (view: RecordView, fields: RecordFields[Name], record: LogRecord) => Body;
};

const DESCRIBERS: Describers = {
  enqueue: describeEnqueue,
  replace: describeEnqueue,
  attempt: describeAttempt,
  ack: describeAck,
  retry: reference,
  dead: reference,
  withdraw: reference,
  release: reference,
  note: describeNote,
  redrive: (view, { id, ...rest }) => ({ id, job: formatId(view.tag, id), ...rest }),
  position: (view, { id, groupPosition }) => ({ id, job: formatId(view.tag, id), groupPosition }),
  mark: (view, { id, mark }) => ({ id, job: formatId(view.tag, id), mark }),
  extend: (view, { id, ...rest }) => ({ id, job: formatId(view.tag, id), ...rest }),
  runMeta: (view, { id, runMeta }) => ({ id, job: formatId(view.tag, id), runMeta }),
  correction(view, { id, body }, record) {
    if (body === undefined) return { id, job: formatId(view.tag, id) };
    const { groupPosition, enqueue } = readCorrection(body);
    const inner = { ...record, ...bodyOf(enqueue) };
    return { ...describeEnqueue(view, RECORD_DESCRIPTORS.enqueue.decode(inner), inner), groupPosition };
  },
  decide: (view, { id, ...rest }) => ({ id, job: formatId(view.tag, id), ...rest }),
  cancel: describeAction,
  runNow: describeAction,
  reprioritise: describeAction,
  transfer: describeAction,
  reschedule: describeAction,
  expire: describeAction,
  remove: describeAction,
  move: describeMove,
  pause: (_, fields) => fields,
  resume: (_, fields) => fields,
  forgotten: (_, fields) => ({ ...fields }),
  forgottenDead: (_, fields) => ({ ...fields }),
  remembered: (view, fields, record) => describeRemembered(view.tag, fields, record.location),
  receipt: describeReceipt,
  entry: describeEntry,
  usage: (_, { items }) => ({ changes: items }),
};

export function describeRecord(view: RecordView, segment: number, seq: number, record: LogRecord): RecordLine {
  const { kind, flags, location, bodyBytes } = record;
  const name = recordName(kind);
  const head = {
    type: 'record',
    segment,
    offset: locationOffset(location),
    seq,
    kind,
    name: name === 'runMeta' ? 'RUN_META' : name?.toUpperCase(),
    skippable: (flags & SKIPPABLE) === 0 ? undefined : true,
    bodyBytes,
    crc: hex(record.view.getUint32(record.offset + CRC_AT, true), 8),
  };
  if (name === undefined) return { head, body: { bodyBase64: undecoded(view, record) } };
  try {
    return { head, body: describeBody(name, view, record) };
  } catch (error) {
    if (!(error instanceof RecordError)) throw error;
    return { head, body: { problem: `the record ${error.message}`, bodyBase64: undecoded(view, record) } };
  }
}

function describeBody<Name extends RecordName>(name: Name, view: RecordView, record: LogRecord): Body {
  return DESCRIBERS[name](view, RECORD_DESCRIPTORS[name].decode(record), record);
}

function describeAction(view: RecordView, fields: RecordFields['cancel']): Body {
  const { atMs, runAtMs, priority, from, to, actor, reason, items, parts } = fields;
  return {
    atMs,
    runAtMs,
    priority: parts.priority ? priority : undefined,
    from: parts.queues ? from : undefined,
    to: parts.queues ? to : undefined,
    actor: parts.actor ? actor : undefined,
    reason: parts.actor ? reason : undefined,
    items: items.map(({ id, previous }) => ({
      id,
      job: formatId(view.tag, id),
      previous: parts.previous ? previous : undefined,
    })),
  };
}

function describeEnqueue(view: RecordView, fields: EnqueueFields, record: RecordBody): Body {
  const { queue, name: jobName, maxAttempts, backoff, levels } = shapeOf(record);
  const { id, payloadBytes, expiresAtMs } = fields;
  const origin = decodeCloneOrigin(record);
  const payload = view.payload ? payloadOf(record, payloadBytes) : undefined;
  return {
    id,
    job: formatId(view.tag, id),
    queue,
    jobName,
    enqueuedAtMs: fields.enqueuedAtMs,
    runAtMs: fields.runAtMs,
    priority: fields.priority,
    expiresAtMs: expiresAtMs === 0 ? undefined : expiresAtMs,
    clonedFrom: origin === undefined ? undefined : { ...origin, job: formatId(view.tag, origin.id) },
    maxAttempts,
    backoff,
    levels: levels === UNRECORDED_LEVELS ? undefined : levels,
    ...decodeExtras(record),
    dedupe: fields.dedupe,
    debounce: fields.debounce,
    suspended: fields.suspended,
    group: fields.group,
    cost: fields.cost,
    payloadBytes,
    payload: textOf(payload),
    payloadBase64: base64Of(payload),
  };
}

let lastTemplate: Uint8Array = new Uint8Array(0);
let lastShape: ReturnType<typeof decodeTemplate> | undefined;

/** Caches the last shape. Most jobs repeat it, and decoding it costs more than the rest of the record. */
function shapeOf(record: RecordBody): ReturnType<typeof decodeTemplate> {
  const template = templateOf(record);
  let isSame = lastTemplate.length === template.length;
  for (let index = 0; isSame && index < template.length; index++) isSame = lastTemplate[index] === template[index];
  if (isSame && lastShape !== undefined) return lastShape;
  lastShape = decodeTemplate(template);
  lastTemplate = template.slice();
  return lastShape;
}

/** The embedded history is summarized as its entry count and whether the result was lost. */
function describeMove(view: RecordView, move: DecodedMove, record: LogRecord): Body {
  const { enqueue, historyAt: _, token, state, suspended, isDebouncing, ...fields } = move;
  const job = describeEnqueue(view, readEnqueue(enqueue), enqueue);
  return {
    ...job,
    ...fields,
    state: stateName(state),
    suspended: suspended || undefined,
    debounce: isDebouncing ? job.debounce : undefined,
    token: token === 0 ? undefined : formatToken(token),
    resultLost: state === STATE.completed && hasLostResult(record, move) ? true : undefined,
  };
}

/** The newest history entry of a completed job is its ACK. */
function hasLostResult(record: LogRecord, move: DecodedMove): boolean {
  const [newest] = moveHistory(record, move);
  return newest?.kind === RECORD.ack && decodeAck(newest).items.some(isResultLost);
}

function describeAttempt(view: RecordView, { atMs, leaseMs, worker, items }: RecordFields['attempt']): Body {
  const shown = items.map(({ id, token, attempt, previous }) => {
    return { id, job: formatId(view.tag, id), token: formatToken(token), attempt, previous };
  });
  return { atMs, leaseMs, worker, items: shown };
}

function describeAck(view: RecordView, ack: RecordFields['ack']): Body {
  const items = ack.items.map((item) => {
    const { id, token, previous, result, resultBytes } = item;
    const shown = view.payload ? result : undefined;
    return {
      id,
      job: formatId(view.tag, id),
      token: formatToken(token),
      previous,
      resultLost: isResultLost(item) ? true : undefined,
      resultBytes: result === undefined ? undefined : resultBytes,
      result: textOf(shown),
      resultBase64: base64Of(shown),
    };
  });
  return { atMs: ack.atMs, items };
}

/** The result is meaningful only to the process that made the call, so only its size is shown. */
function describeReceipt(view: RecordView, { leases, result, ...fields }: RecordFields['receipt']): Body {
  return { ...fields, leases: leases.map((lease) => reference(view, lease)), resultBytes: result.length };
}

/** `items` are the jobs that the write enqueued. A value can contain a payload, so --no-payload omits it. */
function describeEntry(view: RecordView, fields: RecordFields['entry']): Body {
  const { namespace, key, version, dueAtMs, jobIds, value } = fields;
  if (version === DELETED) return { namespace, key, deleted: true };
  return {
    namespace,
    key,
    version,
    dueAtMs,
    items: jobIds.map((id) => ({ id, job: formatId(view.tag, id) })),
    valueBytes: Buffer.byteLength(value),
    value: view.payload ? value : undefined,
  };
}

/** Log lines are application data, so --no-payload omits them. */
function describeNote(view: RecordView, { progress, lines, ...fields }: NoteFields): Body {
  return {
    ...reference(view, fields),
    progress: progress === '' ? undefined : progress,
    lines: view.payload ? lines : undefined,
    lineCount: lines.length,
  };
}

function reference<Fields extends { readonly id: number; readonly token: number }>(view: RecordView, fields: Fields) {
  const { id, token, ...rest } = fields;
  return { id, job: formatId(view.tag, id), token: formatToken(token), ...rest };
}

/** A text payload that is not valid UTF-8 is shown as bytes, because decoding would alter it. */
function payloadOf(record: RecordBody, payloadBytes: number): Payload {
  const payload = decodePayload(record);
  const end = record.offset + record.bodyBytes;
  const bytes = record.buffer.subarray(end - payloadBytes, end);
  return typeof payload === 'string' && !isUtf8(bytes) ? bytes : payload;
}

function undecoded(view: RecordView, record: RecordBody): string | undefined {
  return view.payload ? base64Of(bytesOf(record)) : undefined;
}

function textOf(value: Payload | undefined): string | undefined {
  return typeof value === 'string' ? value : undefined;
}

function base64Of(value: Payload | undefined): string | undefined {
  return value === undefined || typeof value === 'string' ? undefined : Buffer.from(value).toString('base64');
}

/** Describes the request ids and dedupe windows of a REMEMBERED record. */
function describeRemembered(tag: string, { requests, windows }: Remembered, location: number) {
  return {
    requests: absentIfEmpty(
      requests.map(({ id, fingerprint, atMs, order, answer: result }) => ({
        ...{ requestId: id, fingerprint, atMs, order: order || location },
        jobs: results(tag, result),
      })),
    ),
    keys: absentIfEmpty(windows.map(({ id, ...window }) => ({ ...window, id, job: formatId(tag, id) }))),
  };
}

function results(tag: string, { firstId, scheduled, each }: EnqueueResult) {
  if (each === undefined) {
    return Array.from(scheduled, (waits, index) => ({
      id: firstId + index,
      job: formatId(tag, firstId + index),
      state: waits === 1 ? 'scheduled' : 'ready',
      outcome: 'created',
    }));
  }
  return Array.from(each.ids, (id, index) => ({
    id,
    job: formatId(tag, id),
    state: stateName(each.states[index] ?? 0),
    outcome: OUTCOMES[each.outcomes[index] ?? 0],
  }));
}

function absentIfEmpty<Item>(items: readonly Item[]): readonly Item[] | undefined {
  return items.length === 0 ? undefined : items;
}
