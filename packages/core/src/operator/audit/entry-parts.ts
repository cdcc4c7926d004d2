import type { ActionOutcome, ActivityEntry, BulkTarget } from '@holdfast/contract';

const IDS_LISTED_MAX = 100;

/** The target of an action on many jobs. A long list of ids is truncated. */
export function selectionTarget(selection: BulkTarget['selection']): ActivityEntry['target'] {
  if ('ids' in selection) return { ids: selection.ids.slice(0, IDS_LISTED_MAX), idsCount: selection.ids.length };
  const { filter, except } = selection;
  return { filter, ...(except && { except: except.slice(0, IDS_LISTED_MAX), exceptCount: except.length }) };
}

/** The outcome of an action that enqueued this many jobs. */
export function createdOutcome(jobs: number): ActionOutcome {
  return { matched: jobs, done: jobs, skipped: {} };
}

/** The audit trail keeps the counts of an outcome, without what it says about single jobs. */
export function countsOf({ matched, done, skipped }: ActionOutcome): { outcome: ActionOutcome } {
  return { outcome: { matched, done, skipped } };
}
