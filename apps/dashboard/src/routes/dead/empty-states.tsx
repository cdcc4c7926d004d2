import { Link } from 'wouter';
import { useFeature } from '../../api/meta.js';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { visibleText } from '../../format/untrusted-text.js';
import { token } from '../jobs/filter/filter-tokens.js';
import { withParams } from '../search-params.js';
import { deadText } from './dead-text.js';

export function NoDeadJobs({ queue }: { readonly queue: string | undefined }) {
  if (queue === undefined) return <EmptyState title={deadText.emptyTitle}>{deadText.emptyNote}</EmptyState>;
  return (
    <EmptyState title={deadText.emptyInQueue(visibleText(queue))}>
      <Link href="/dead">{deadText.allQueues}</Link>
    </EmptyState>
  );
}

/** Groups are searched by their message patterns, so a message pasted from a log may match none of them. */
export function NoMatchingErrors({ queue, text }: { readonly queue: string | undefined; readonly text: string }) {
  const searchable = useFeature('search');
  const search = withParams('', { state: 'dead', queue, q: token('error', text) });
  return (
    <EmptyState title={deadText.noneFound}>
      <p>{deadText.noneFoundNote}</p>
      <p>{deadText.retention}</p>
      {searchable && <Link href={`/jobs${search}`}>{deadText.searchJobs}</Link>}
    </EmptyState>
  );
}
