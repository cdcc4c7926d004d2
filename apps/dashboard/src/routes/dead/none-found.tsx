import { Link } from 'wouter';
import { useFeature } from '../../api/meta.js';
import { EmptyState } from '../../components/empty-state.js';
import { token } from '../jobs/filter-tokens.js';
import { withParams } from '../search-params.js';
import { deadText } from './dead-text.js';

/** A group has placeholders where its jobs have numbers and names, so a text from the application's log may be in none. */
export function NoneFound({ queue, text }: { readonly queue: string | undefined; readonly text: string }) {
  const searchable = useFeature('search');
  const search = withParams('', { state: 'dead', queue, q: token('error', text) });
  return (
    <EmptyState title={deadText.noneFound}>
      <p>{deadText.noneFoundNote}</p>
      {searchable && <Link href={`/jobs${search}`}>{deadText.searchJobs}</Link>}
    </EmptyState>
  );
}
