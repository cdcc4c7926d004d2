import { useQuery } from '@tanstack/react-query';
import { useFeature, useIsMetaLoading } from '../../api/meta.js';
import { workersQuery } from '../../api/workers.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { WorkerTable } from '../leases/worker-table.js';
import { Panel } from './panel.js';
import { queueText } from './queue-text.js';

const text = queueText.workers;

export function QueueWorkers({ queue }: { readonly queue: string }) {
  const isSupported = useFeature('workers');
  const isMetaLoading = useIsMetaLoading();
  const query = useQuery({ ...workersQuery(useRefresh(SLOW_REFRESH_MS)), enabled: isSupported });
  if (!isSupported && !isMetaLoading) return <Panel title={text.title} note={text.disabledReason} />;
  return (
    <QueryBoundary query={query} loading={<Skeleton rows={2} label={text.loading} />}>
      {(response) => {
        const workers = response.workers.filter(({ queues }) => queues.includes(queue));
        return (
          <Panel title={text.title} note={workers.length === 0 ? text.empty : text.basis}>
            {workers.length > 0 && <WorkerTable workers={workers} />}
          </Panel>
        );
      }}
    </QueryBoundary>
  );
}
