import { LogCorruptError } from '@holdfast/contract';
import { BUILT_IN_LEVELS, type DeathCopy, type DeathNotice, headersForPrevious } from '@holdfast/contract/internal';
import { formatId } from '../../identity.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { extrasIn, type Payloads, payloadIn } from '../payloads/payloads.js';

/** Reads only the table, so it works for a corrupt job. Call it before the job ends: retention may then delete it. */
export function noticedJob(table: JobTable, slot: number, storeTag: string): DeathNotice['job'] {
  const { columns } = table;
  const { queue, name } = table.shapeOf(slot);
  const group = table.groups.keyOfJob(slot);
  return {
    id: formatId(storeTag, columns.id[slot]!),
    queue,
    name,
    priority: columns.priority[slot]!,
    attempt: columns.attemptsOf(slot),
    maxAttempts: table.maxAttemptsOf(slot),
    enqueuedAtMs: columns.enqueuedAtMs[slot]!,
    ...(group && { group }),
  };
}

/** Returns `undefined` for a corrupt job. */
export function deathCopyOf(payloads: Payloads, slot: number): DeathCopy | undefined {
  try {
    const stored = payloads.of(slot);
    const extras = extrasIn(stored) ?? {};
    return { ...extras, headers: headersForPrevious(extras, BUILT_IN_LEVELS), payload: payloadIn(stored) };
  } catch (error) {
    if (error instanceof LogCorruptError) return undefined;
    throw error;
  }
}
