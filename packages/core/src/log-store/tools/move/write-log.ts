import { DEFAULT_RETENTION } from '@holdfast/contract/internal';
import type {
  MovedEntry,
  MovedKey,
  MovedQueue,
  MovedRequest,
  MovedUsage,
  StoreContents,
} from '@holdfast/contract/moving';
import { featuresOfHistory, featuresOfJob } from '../../engine/commit/log-features.js';
import { appendCorrection } from '../../engine/enqueue/correction-writer.js';
import { appendRunMeta } from '../../engine/leases/run-meta-writer.js';
import { parseId, storeTag } from '../../identity.js';
import { SKIPPABLE } from '../../log/log-record.js';
import { stateNumber } from '../../state/jobs/job-state.js';
import { actionBytes } from '../../state/records/action-records.js';
import { encodeCorrection } from '../../state/records/correction-record.js';
import { readEnqueue } from '../../state/records/enqueue-record.js';
import { OUTCOMES } from '../../state/records/enqueue-result.js';
import { encodeEntry, entryBodyBytes } from '../../state/records/entry-record.js';
import { encodeForgotten, forgottenBodyBytes } from '../../state/records/forgotten-record.js';
import { encodeMove, moveBodyBytes } from '../../state/records/move-record.js';
import { encodePause, pauseBodyBytes } from '../../state/records/pause-records.js';
import { bodyOf } from '../../state/records/record-body.js';
import { RECORD } from '../../state/records/record-kinds.js';
import {
  encodeRequests,
  encodeWindows,
  type Request,
  requestsBodyBytes,
  windowsBodyBytes,
} from '../../state/records/remembered-record.js';
import { encodeUsage, usageBodyBytes } from '../../state/records/usage-record.js';
import { newJobTable } from '../job-tables.js';
import type { RecordSink } from '../target/record-sink.js';
import { correctionOf, jobMove } from './job-move.js';

const KEYS_PER_RECORD = 500;
/** Lower than every version that the store will assign. */
const ENTRY_VERSION = 1;

/** Writes a store's contents as the records that a fully compacted log would contain. */
export async function writeLog(contents: StoreContents, sink: RecordSink): Promise<void> {
  for (const queue of await contents.queues()) writeQueue(queue, sink);
  // This table holds no jobs. It is used only to encode shapes.
  const { shapes } = newJobTable(DEFAULT_RETENTION);
  for await (const jobs of contents.jobs()) {
    for (const job of jobs) {
      const move = jobMove(job, shapes);
      const history = move.history.map(({ kind, body }) => ({ kind, ...bodyOf(body) }));
      sink.enable(featuresOfJob(readEnqueue(bodyOf(move.enqueue))) | featuresOfHistory(history));
      const correction = correctionOf(job, shapes);
      if (correction !== undefined) sink.enable(featuresOfJob(readEnqueue(bodyOf(correction.enqueue))));
      encodeMove(sink.reserve(RECORD.move, moveBodyBytes(move), 0), move);
      if (job.runMeta !== undefined) appendRunMeta(sink, { id: job.number, runMeta: job.runMeta });
      if (correction !== undefined) appendCorrection(sink, encodeCorrection(correction));
    }
    sink.endFrame();
  }
  const tag = storeTag(Buffer.from(contents.identity.storeId, 'hex'));
  await writeRemembered(contents, tag, sink);
  sink.endFrame();
  for await (const entries of contents.entries()) {
    for (const entry of entries) writeEntry(entry, tag, sink);
    sink.endFrame();
  }
  for await (const scopes of contents.limitUsage()) {
    for (const usage of scopes) writeUsage(usage, sink);
    sink.endFrame();
  }
}

function writeUsage({ scope, starts, heldUntilMs = 0 }: MovedUsage, sink: RecordSink): void {
  const items = [{ scope, change: 'state' as const, starts, heldUntilMs }];
  encodeUsage(sink.reserve(RECORD.usage, usageBodyBytes(items), SKIPPABLE), items);
}

function writeEntry({ namespace, key, value, dueAtMs, jobIds }: MovedEntry, tag: string, sink: RecordSink): void {
  const numbers = jobIds.map((id) => parseId(tag, id) ?? 0);
  const fields = { namespace, key, value, dueAtMs, version: ENTRY_VERSION, jobIds: numbers };
  encodeEntry(sink.reserve(RECORD.entry, entryBodyBytes(fields, numbers.length), 0), fields);
}

function writeKeys(keys: readonly MovedKey[], sink: RecordSink): void {
  for (let from = 0; from < keys.length; from += KEYS_PER_RECORD) {
    const some = keys.slice(from, from + KEYS_PER_RECORD);
    const windows = some.map(({ queue, key, number, untilMs }) => ({ queue, key, id: number, untilMs }));
    encodeWindows(sink.reserve(RECORD.remembered, windowsBodyBytes(windows), 0), windows);
  }
}

/** A FORGOTTEN record with zero bounds deletes nothing, but makes the queue exist even if it is empty. */
function writeQueue({ name, pause }: MovedQueue, sink: RecordSink): void {
  const queue = Buffer.from(name, 'utf8');
  const nothing = { completedBelow: 0, cancelledBelow: 0 };
  encodeForgotten(sink.reserve(RECORD.forgotten, forgottenBodyBytes(queue), 0), nothing, queue);
  if (pause === undefined) return;
  const action = actionBytes(pause.actor, pause.reason);
  const { sinceMs, untilMs = 0 } = pause;
  encodePause(
    sink.reserve(RECORD.pause, pauseBodyBytes(queue, action), 0),
    { atMs: sinceMs, sinceMs, untilMs },
    queue,
    action,
  );
}

async function writeRemembered(contents: StoreContents, tag: string, sink: RecordSink): Promise<void> {
  for await (const keys of contents.keys()) writeKeys(keys, sink);
  let order = 0;
  for await (const moved of contents.requests()) {
    for (const request of moved) {
      const alone = [requestOf(request, tag, ++order)];
      encodeRequests(sink.reserve(RECORD.remembered, requestsBodyBytes(alone), 0), alone);
    }
  }
}

function requestOf({ id, fingerprint, atMs, answers }: MovedRequest, tag: string, order: number): Request {
  const each = {
    ids: Float64Array.from(answers, (result) => parseId(tag, result.id) ?? 0),
    states: Uint8Array.from(answers, ({ state }) => stateNumber(state)),
    outcomes: Uint8Array.from(answers, ({ outcome }) => OUTCOMES.indexOf(outcome)),
  };
  return { id, fingerprint, atMs, order, answer: { firstId: 0, scheduled: new Uint8Array(0), each } };
}
