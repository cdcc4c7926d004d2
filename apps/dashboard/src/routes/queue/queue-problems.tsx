import { useQuery } from '@tanstack/react-query';
import { attentionQuery } from '../../api/attention.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { AttentionLines } from '../overview/attention-list.js';
import { overviewText } from '../overview/overview-text.js';

export function QueueProblems({ queue }: { readonly queue: string }) {
  const response = useQuery(attentionQuery(useRefresh(SLOW_REFRESH_MS), queue)).data;
  // The page has a banner for the pause, and a count of the dead jobs.
  const items = response?.items.filter(({ severity }) => severity !== undefined) ?? [];
  if (items.length === 0) return null;
  return (
    <section aria-label={overviewText.attention}>
      <AttentionLines items={items} total={items.length} />
    </section>
  );
}
