import { useQuery } from '@tanstack/react-query';
import { operationsQuery } from '../../api/bulk.js';
import table from '../../components/data/table.module.css';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { PageHeader } from '../../components/page-header.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { FAST_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import styles from './activity.module.css';
import { activityText } from './activity-text.js';
import { Audit } from './audit.js';
import { OperationTable } from './operation-table.js';

/** Bulk operations and the audit trail. */
export default function ActivityPage() {
  return (
    <>
      <PageHeader title={activityText.title} />
      <Operations />
      <Audit />
    </>
  );
}

function Operations() {
  const operations = useQuery(operationsQuery(useRefresh(FAST_REFRESH_MS)));
  return (
    <section className={styles.section}>
      <h2>{activityText.operations}</h2>
      <p className={styles.note}>{activityText.operationsNote}</p>
      <QueryBoundary query={operations} loading={<Skeleton rows={3} label={activityText.loading} />}>
        {(response) => (
          <div className={table.frame}>
            {response.operations.length === 0 ? (
              <EmptyState title={activityText.noOperations}>{activityText.noOperationsNote}</EmptyState>
            ) : (
              <OperationTable operations={response.operations} />
            )}
          </div>
        )}
      </QueryBoundary>
    </section>
  );
}
