/** Enqueues the rows of a batch so that none overtakes an earlier row of its group or dedupe key. */

import { HoldfastError, InvalidArgumentError } from '@holdfast/contract';
import { metaOptionsOf, readJobFacts, typeOnly, UNRECORDED_LEVELS } from '@holdfast/contract/internal';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import type { JobOptions } from '../job-options/job-options.js';
import { PREPARE_ENQUEUE, Queue } from '../producer/queue.js';
import { afterMicrotasks } from '../runtime/delays.js';
import type { OutboxRejections, OutboxRow } from './outbox.js';
import { OutboxRowRejectedError } from './outbox-errors.js';

/** The part of `Queue` that a relay uses. */
export interface OutboxQueue {
  readonly name: string;
  enqueue(name: string, payload: unknown, options: JobOptions & { readonly requestId: string }): Promise<unknown>;
}

interface RowParts {
  readonly queue: OutboxQueue;
  readonly codec: PayloadCodec;
  /** Awaited after each row that the queue has stored or rejected. */
  readonly onProgress: () => Promise<void> | undefined;
}

interface PreparedRow {
  readonly row: OutboxRow;
  /** Rows that share a key must be stored in order. */
  readonly keys: readonly string[];
  enqueue(): Promise<unknown>;
}

/**
 * Limits the payloads that are enqueued concurrently. The log store rejects enqueues while its backlog is too large,
 * and would do so on every retry of the same rows.
 */
const CHUNK_CHARACTERS = 8 * 1024 * 1024;

/** @throws if the store fails, after every enqueue that has started has ended */
export async function enqueueRows(rows: readonly OutboxRow[], parts: RowParts): Promise<OutboxRejections> {
  const rejections = new Map<OutboxRow, OutboxRowRejectedError>();
  for (const chunk of chunksOf(rows)) {
    const errors = await enqueueChunk(await Promise.all(chunk.map((row) => prepare(row, parts))), parts);
    for (const row of chunk.filter((each) => errors.has(each))) {
      rejections.set(row, new OutboxRowRejectedError(parts.queue.name, row, errors.get(row)));
    }
  }
  return rejections;
}

/**
 * Enqueues rows concurrently, so that they share a sync. After a failure of the store, it starts no further row.
 * @returns the errors of the rejected rows
 */
async function enqueueChunk(rows: readonly PreparedRow[], parts: RowParts): Promise<Map<OutboxRow, unknown>> {
  const rejected = new Map<OutboxRow, unknown>();
  const failures: unknown[] = [];
  const start = async ({ row, enqueue }: PreparedRow): Promise<void> => {
    if (failures.length > 0) return;
    try {
      await enqueue();
    } catch (error) {
      if (isFailureOfStore(error)) return void failures.push(error);
      rejected.set(row, error);
    }
    await parts.onProgress()?.catch((error: unknown) => failures.push(error));
  };
  const isPipelined = appliesCallsInOrder(parts.queue);
  const latest = new Map<string, Promise<void>>();
  const all: Promise<void>[] = [];
  for (const row of rows) {
    const earlier = row.keys.flatMap((key) => latest.get(key) ?? []);
    // A log that is overloaded or unavailable rejects a call at once, which this pause lets `start` see.
    if (isPipelined && earlier.length > 0) await afterMicrotasks();
    const ended = isPipelined || earlier.length === 0 ? start(row) : Promise.all(earlier).then(() => start(row));
    for (const key of row.keys) latest.set(key, ended);
    all.push(ended);
  }
  await Promise.all(all);
  if (failures.length > 0) throw failures[0];
  return rejected;
}

/** Does everything that takes a varying time before a row reaches the store, such as running an async schema. */
async function prepare(row: OutboxRow, { queue, codec }: RowParts): Promise<PreparedRow> {
  try {
    const payload = codec.decode(row.payload);
    const options = { ...parseJobOptions(row.options), requestId: row.requestId };
    const { group, dedupe } = options;
    const keys = [group && `group ${group}`, dedupe && `dedupe ${dedupe.key}`].filter((key) => typeof key === 'string');
    const enqueue = hasPlainEnqueue(queue)
      ? await queue[PREPARE_ENQUEUE](row.name, payload, options)
      : () => queue.enqueue(row.name, payload, options);
    return { row, keys, enqueue };
  } catch (error) {
    return { row, keys: [], enqueue: () => Promise.reject(error) };
  }
}

function hasPlainEnqueue(queue: OutboxQueue): queue is Queue {
  return queue instanceof Queue && queue.enqueue === Queue.prototype.enqueue;
}

/** An SQL store commits concurrent calls on several connections, so any of them can be first or fail alone. */
function appliesCallsInOrder(queue: OutboxQueue): boolean {
  return hasPlainEnqueue(queue) && ['log', 'memory'].includes(queue.store.capabilities.kind);
}

/** Splits rows into chunks of limited payload size, in order. */
function* chunksOf(rows: readonly OutboxRow[]): Generator<readonly OutboxRow[]> {
  let from = 0;
  let characters = 0;
  for (const [index, { payload }] of rows.entries()) {
    // A custom table may hold something other than text. That row is rejected later, like any invalid one.
    characters += typeof payload === 'string' ? payload.length : 0;
    if (characters < CHUNK_CHARACTERS && index < rows.length - 1) continue;
    yield rows.slice(from, index + 1);
    from = index + 1;
    characters = 0;
  }
}

/** @throws InvalidArgumentError */
function parseJobOptions(text: string | undefined): JobOptions {
  if (text === undefined) return {};
  const options: unknown = JSON.parse(text);
  if (!isRecord(options))
    throw new InvalidArgumentError('the options column', typeOnly(options), 'a JSON object of job options');
  const { headers: stored, ...others }: JobOptions = options;
  if (!isRecord(stored)) return options;
  // Release 0.5.0 wrote an option as a header. Its other reserved headers can only have been copied from another job.
  const { headers, meta } = readJobFacts(UNRECORDED_LEVELS, stored);
  return { ...metaOptionsOf(meta), ...others, ...(headers && { headers }) };
}

function isRecord(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Distinguishes errors that would affect every row from those caused by one job's name, size, options or payload. */
function isFailureOfStore(error: unknown): boolean {
  return error instanceof HoldfastError && (error.outcome === 'unknown' || /^(STORE|LOG)_/.test(error.code));
}
