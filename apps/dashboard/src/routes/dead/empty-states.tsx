import { Link } from 'wouter';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { visibleName } from '../../format/untrusted-text.js';
import { deadText } from './dead-text.js';

export function NoDeadJobs({ queue }: { readonly queue: string | undefined }) {
  if (queue === undefined) return <EmptyState title={deadText.emptyTitle}>{deadText.emptyNote}</EmptyState>;
  return (
    <EmptyState title={deadText.emptyInQueue(visibleName(queue))}>
      <Link href="/dead">{deadText.allQueues}</Link>
    </EmptyState>
  );
}

export function NoMatchingJobs() {
  return <EmptyState title={deadText.noneFound}>{deadText.retention}</EmptyState>;
}
