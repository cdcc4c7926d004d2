import { useQuery } from '@tanstack/react-query';
import { useFiringAlerts } from '../../api/alerts.js';
import { attentionQuery } from '../../api/attention.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { AttentionLines } from '../overview/attention-list.js';
import { overviewText } from '../overview/overview-text.js';

/** Shows the queue's warnings, and alerts that are still firing although their warning has gone, as in a backoff. */
export function QueueProblems({ queue }: { readonly queue: string }) {
  const warnings = useQuery(attentionQuery(useRefresh(SLOW_REFRESH_MS), queue)).data?.items ?? [];
  const alerts = useFiringAlerts()
    .filter((alert) => alert.queue === queue && !warnings.some(({ id }) => id === alert.key))
    .map((alert) => ({ ...alert, path: '/alerts' }));
  const items = [...warnings, ...alerts]
    // The page has a banner for the pause, and a count of the dead jobs.
    .filter(({ severity }) => severity !== undefined)
    .sort((one, other) => Number(other.severity === 'critical') - Number(one.severity === 'critical'));
  if (items.length === 0) return null;
  return (
    <section aria-label={overviewText.attention}>
      <AttentionLines items={items} total={items.length} />
    </section>
  );
}
