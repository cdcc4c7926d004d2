import {
  DEATHS_NAMESPACE,
  HISTORY_NAMESPACE,
  QUEUE_RULES_NAMESPACE,
  REDACTION_NAMESPACE,
} from '@holdfast/contract/internal';
import { LOG_FEATURE, SKIPPABLE } from '../../log/log-record.js';
import type { SegmentedLog } from '../../log/segmented-log.js';
import { OUTCOME_AT } from '../../state/records/decide-record.js';
import type { TableOptions } from '../../state/records/enqueue-options.js';
import type { RecordBody } from '../../state/records/record-body.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { DEAD_CAUSE_AT, HAS_DETAILS, RETRY_CAUSE_AT } from '../../state/records/settle-records.js';
import type { Commits } from './commits.js';

export interface FeatureParts {
  readonly log: Pick<SegmentedLog, 'hasFeature' | 'enableFeature' | 'syncing'>;
  readonly commits: Pick<Commits, 'write'>;
}

/** The bits of `LOG_FEATURE` that a log must have before it gets a job record with these options. */
export function featuresOfJob({ group, cost, dedupe, suspended, debounce, hasNoticeTag }: TableOptions): number {
  let features = (group ?? cost) === undefined ? 0 : LOG_FEATURE.groups;
  if (debounce !== undefined) features |= LOG_FEATURE.debounce;
  if (dedupe?.until !== undefined) features |= LOG_FEATURE.lastingKeys;
  if (suspended) features |= dedupe === undefined ? LOG_FEATURE.flows : LOG_FEATURE.debounce;
  // The end of a job cannot wait for a new segment, so the bit for its notice is set now.
  if (hasNoticeTag) features |= LOG_FEATURE.flows | LOG_FEATURE.entries;
  return features;
}

/** By record kind, the offset of the byte that precedes an error. */
const BEFORE_ERROR_AT: Readonly<Record<number, number>> = {
  [RECORD.retry]: RETRY_CAUSE_AT,
  [RECORD.dead]: DEAD_CAUSE_AT,
  [RECORD.withdraw]: DEAD_CAUSE_AT,
  [RECORD.decide]: OUTCOME_AT,
};

/** The bits of `LOG_FEATURE` that history records need, whether or not they are in a MOVE. */
export function featuresOfHistory(history: readonly (RecordBody & { readonly kind: number })[]): number {
  let features = 0;
  for (const { kind, buffer, offset } of history) {
    if (kind === RECORD.reschedule) features |= LOG_FEATURE.reschedule;
    const at = BEFORE_ERROR_AT[kind];
    if (at !== undefined && (buffer[offset + at]! & HAS_DETAILS) !== 0) features |= LOG_FEATURE.errorDetails;
  }
  return features;
}

/** Whether the log holds errors with their details. Until then, a process of the previous release can take it over. */
export function storesDetails(log: Pick<SegmentedLog, 'hasFeature'>): boolean {
  return log.hasFeature(LOG_FEATURE.errorDetails);
}

/**
 * Death notices need no feature bit, because a death cannot wait for the new segment that would set it. Nor do the
 * history and the rules of queues and of redaction, which are recorded by default and must not prevent a downgrade.
 */
export function entryFlags(namespace: string): number {
  const isDefault =
    [QUEUE_RULES_NAMESPACE, REDACTION_NAMESPACE].includes(namespace) || namespace.startsWith(HISTORY_NAMESPACE);
  return isDefault || namespace === DEATHS_NAMESPACE ? SKIPPABLE : 0;
}

/** Whether `enableFeatures` must wait for the running sync to end. */
export function featuresAwaitSync({ log }: FeatureParts, features: number): boolean {
  return log.syncing && !log.hasFeature(features);
}

/** Sets the bits that the log lacks, which ends the current frame and segment. */
export function enableFeatures({ log, commits }: FeatureParts, features: number): void {
  if (log.hasFeature(features)) return;
  commits.write();
  log.enableFeature(features);
}
