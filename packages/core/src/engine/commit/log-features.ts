import { LOG_FEATURE } from '../../log/log-record.js';
import type { SegmentedLog } from '../../log/segmented-log.js';
import type { TableOptions } from '../../state/records/enqueue-options.js';
import type { Commits } from './commits.js';

export interface FeatureParts {
  readonly log: Pick<SegmentedLog, 'hasFeature' | 'enableFeature' | 'syncing'>;
  readonly commits: Pick<Commits, 'write'>;
}

/** The bits of `LOG_FEATURE` that a log must have before it gets a job record with these options. */
export function featuresOfJob({ group, cost, suspended, debounce }: TableOptions): number {
  const groups = (group ?? cost) === undefined ? 0 : LOG_FEATURE.groups;
  return groups | ((suspended ?? debounce) === undefined ? 0 : LOG_FEATURE.debounce);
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
