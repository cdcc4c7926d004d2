import { useQuery } from '@tanstack/react-query';
import { useFeature, useIsMetaAwaited } from '../../api/meta.js';
import { workersQuery } from '../../api/workers.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { Answered } from '../../errors/query-boundary.js';
import { CALM_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { WorkerTable } from '../leases/worker-table.js';
import { Panel } from './panel.js';
import { queueText } from './queue-text.js';

const text = queueText.workers;

export function QueueWorkers({ queue }: { readonly queue: string }) {
  const isSupported = useFeature('workers');
  const awaitsMeta = useIsMetaAwaited();
  const query = useQuery({ ...workersQuery(useRefresh(CALM_REFRESH_MS)), enabled: isSupported });
  if (!isSupported && !awaitsMeta) return <Panel title={text.title} note={text.unavailable} />;
  return (
    <Answered query={query} loading={<Skeleton rows={2} label={text.loading} />}>
      {(answer) => {
        const workers = answer.workers.filter(({ queues }) => queues.includes(queue));
        return (
          <Panel title={text.title} note={workers.length === 0 ? text.empty : text.basis}>
            {workers.length > 0 && <WorkerTable workers={workers} />}
          </Panel>
        );
      }}
    </Answered>
  );
}
