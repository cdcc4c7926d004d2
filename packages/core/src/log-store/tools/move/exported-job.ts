import { levelsField, UNTIL_DELETED_MS } from '@holdfast/contract/internal';
import type {
  ExportedAttempt,
  ExportedCorrection,
  ExportedEnd,
  ExportedJob,
  ExportedKey,
} from '@holdfast/contract/moving';
import { HistoryWalk } from '../../engine/history/history.js';
import { STATE, stateName } from '../../state/jobs/job-state.js';
import { decodeTemplate } from '../../state/jobs/shape.js';
import { type Correction, readCorrection } from '../../state/records/correction-record.js';
import {
  decodeCloneOrigin,
  decodeExtras,
  decodePayload,
  type EnqueueFields,
  readEnqueue,
  templateOf,
} from '../../state/records/enqueue-record.js';
import type { MoveContents, MoveFields } from '../../state/records/move-record.js';
import { bodyOf } from '../../state/records/record-body.js';
import { descriptorOf } from '../../state/records/record-descriptors.js';

/** Converts the contents of a MOVE to the store-independent job format. @throws RecordError */
export function toExportedJob(contents: MoveContents, takesKey: boolean): ExportedJob {
  const { fields, enqueue, history, runMeta, correction } = contents;
  const body = bodyOf(enqueue);
  const enqueued = readEnqueue(body);
  const origin = decodeCloneOrigin(body);
  const walk = new HistoryWalk(enqueued.id);
  const tokens: number[] = [];
  for (const { kind, body: bytes } of history) {
    const entry = { kind, ...bodyOf(bytes) };
    for (const { effect, token } of descriptorOf(kind)?.jobs(entry) ?? []) {
      if (effect === 'leases') tokens.unshift(token);
    }
    walk.step(entry);
  }
  const { attempts, acts: actions, ...ending } = walk.history();
  const cloned = origin && {
    act: 'clone' as const,
    atMs: enqueued.enqueuedAtMs,
    actor: origin.actor,
    ...(origin.reason === '' ? {} : { reason: origin.reason }),
  };
  const { state, groupPosition, mark } = fields;
  const { group, cost } = enqueued;
  const { levels, ...shape } = decodeTemplate(templateOf(body));
  return {
    number: enqueued.id,
    ...shape,
    ...levelsField(levels),
    ...(runMeta && { runMeta }),
    state: stateName(state),
    priority: fields.priority,
    attempts: fields.attempts,
    payload: decodePayload(body),
    ...decodeExtras(body),
    ...(group === undefined ? {} : { group }),
    ...(groupPosition === undefined ? {} : { groupPosition }),
    ...(cost === undefined ? {} : { cost }),
    ...(mark === undefined ? {} : { mark }),
    ...(fields.suspended ? { suspended: true } : {}),
    enqueuedAtMs: enqueued.enqueuedAtMs,
    runAtMs: fields.runAtMs,
    updatedAtMs: fields.updatedAtMs,
    ...(state > STATE.leased ? {} : { rankAtMs: fields.rankAtMs }),
    ...(fields.mayExpire ? { expiresAtMs: enqueued.expiresAtMs } : {}),
    ...keyOf(enqueued, takesKey, fields.isDebouncing),
    ...(state === STATE.leased ? { lease: leaseOf(fields) } : {}),
    ...(correction && { correction: correctionOf(readCorrection(correction)) }),
    ...(state > STATE.leased ? { end: endOf(fields, ending) } : {}),
    ...(origin === undefined ? {} : { clonedFrom: origin.id }),
    attemptLog: attempts.map((attempt, index): ExportedAttempt => ({ ...attempt, token: tokens[index] ?? 0 })),
    acts: cloned === undefined ? actions : [cloned, ...actions],
    historyCut: fields.historyCut,
  };
}

function correctionOf({ groupPosition, enqueue }: Correction): ExportedCorrection {
  const body = bodyOf(enqueue);
  const { priority, enqueuedAtMs, runAtMs, expiresAtMs, group, cost, dedupe } = readEnqueue(body);
  const { name, maxAttempts, backoff, levels } = decodeTemplate(templateOf(body));
  return {
    name,
    priority,
    maxAttempts,
    backoff,
    payload: decodePayload(body),
    ...levelsField(levels),
    ...decodeExtras(body),
    ...(group === undefined ? {} : { group }),
    ...(groupPosition === undefined ? {} : { groupPosition }),
    ...(cost === undefined ? {} : { cost }),
    enqueuedAtMs,
    runAtMs,
    ...(expiresAtMs === 0 ? {} : { expiresAtMs }),
    keyForMs: dedupe?.forMs ?? 0,
  };
}

function keyOf(
  { dedupe, debounce, enqueuedAtMs }: EnqueueFields,
  takesKey: boolean,
  isDebouncing: boolean,
): { dedupe?: ExportedKey } {
  if (dedupe === undefined) return {};
  const { key, forMs } = dedupe;
  const flag = debounce && ({ isDebounced: true } as const);
  if (!takesKey) return { dedupe: { key, ...flag } };
  if (dedupe.until === 'deleted') return { dedupe: { key, takenUntilMs: UNTIL_DELETED_MS } };
  const since = isDebouncing && debounce !== undefined ? { debouncedSinceMs: debounce.sinceMs } : {};
  return { dedupe: { key, takenUntilMs: forMs === 0 ? 0 : enqueuedAtMs + forMs, ...since, ...flag } };
}

function leaseOf({ token, worker, leasedAtMs, leaseMs }: MoveFields): NonNullable<ExportedJob['lease']> {
  return { token, worker, leasedAtMs, leaseMs };
}

function endOf(
  { state, attempts, endedOrder, token }: MoveFields,
  { result, resultLost, cancelCause, lastError }: Omit<ReturnType<HistoryWalk['history']>, 'attempts' | 'acts'>,
): ExportedEnd {
  return {
    order: endedOrder,
    ...(state === STATE.completed ? { token } : {}),
    ...(result === undefined ? {} : { result }),
    ...(resultLost ? { resultLost } : {}),
    ...(state === STATE.cancelled ? { cancelCause } : {}),
    ...(state === STATE.dead && attempts === 0 && lastError !== undefined ? { error: lastError } : {}),
  };
}
