import type { ActivityEntry, HistoryEvent, ProcessIdentity } from '@holdfast/contract';
import type { Marker } from '../charts/markers.js';
import { problemLine } from '../format/problem.js';
import { formatDuration } from '../format/time.js';
import { visibleText } from '../format/untrusted-text.js';
import { activityText } from '../routes/activity/activity-text.js';

interface Description extends Pick<Marker, 'kind' | 'title'> {
  readonly detail?: string | undefined;
}

/** Describes events for charts and for the list of incidents. */
export function markersOf(events: readonly HistoryEvent[]): (Marker & Description)[] {
  return events.map((event) => {
    const { kind, title, detail } = describe(event);
    return {
      key: JSON.stringify(event),
      atMs: event.atMs,
      kind,
      title: visibleText(title),
      detail: detail && visibleText(detail),
    };
  });
}

function describe(event: HistoryEvent): Description {
  switch (event.kind) {
    case 'started':
    case 'stopped':
      return { kind: 'notice', title: `Process ${nameOf(event.process)} ${event.kind}` };
    case 'crashed':
      return {
        kind: 'failure',
        title: `Process ${nameOf(event.process)} crashed`,
        detail:
          event.downMs === undefined
            ? 'It was last seen at this time'
            : `Nothing ran for ${formatDuration(event.downMs)}`,
      };
    case 'takeover':
      return {
        kind: 'notice',
        title: `Process ${nameOf(event.to)} took over the log`,
        detail: `${formatDuration(event.tookMs)} after ${nameOf(event.from)} ${event.cause === 'crashed' ? 'crashed' : 'closed it'}`,
      };
    case 'diskFull':
      return {
        kind: 'failure',
        title: 'The disk was full',
        detail: `New jobs were rejected for ${formatDuration(event.untilMs - event.atMs)}`,
      };
    case 'leaseExpired':
    case 'leaseInterrupted':
      return { kind: 'failure', title: `The lease of job ${event.id} was lost`, detail: event.worker };
    case 'alert': {
      const { firedAtMs, clearedAtMs } = event.alert;
      const detail =
        clearedAtMs === undefined ? 'Still firing' : `Cleared after ${formatDuration(clearedAtMs - firedAtMs)}`;
      return { kind: 'alert', title: `Alert: ${problemLine(event.alert)}`, detail };
    }
    case 'action':
      return describeAction(event.action);
  }
}

function describeAction(entry: ActivityEntry): Description {
  const { act, actor, target, reason } = entry;
  const subject = [target.queue ?? target.filter?.queue ?? target.limiter, target.group ?? target.schedule]
    .filter(Boolean)
    .join(', ');
  const outcome = entry.status === 'failed' || entry.outcome !== undefined ? activityText.outcome(entry) : undefined;
  return {
    kind: 'action',
    title: `${activityText.action(act)}${subject && ` (${subject})`} by ${actor}`,
    detail: [outcome, reason].filter(Boolean).join(' · '),
  };
}

function nameOf({ pid, host }: ProcessIdentity): string {
  return `${pid} on ${host}`;
}
