import { formatId } from '../../identity.js';
import { stateName } from '../../state/jobs/job-state.js';
import { type EnqueueResult, OUTCOMES } from '../../state/records/enqueue-result.js';
import type { Remembered } from '../../state/records/remembered-record.js';

/** Describes the request ids and dedupe windows of a REMEMBERED record. */
export function describeRemembered(tag: string, { requests, windows }: Remembered, location: number) {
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
