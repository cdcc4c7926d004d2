import type { ShownDeadGroup } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { Link } from 'wouter';
import { exampleJobQuery } from '../../api/dead-groups.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { ErrorMessage } from '../job-detail/errors/error-message.js';
import { StackView } from '../job-detail/errors/stack-view.js';
import panel from '../job-detail/job-panel.module.css';
import { Property, Timestamp } from '../job-detail/job-properties.js';
import { useOpenJob } from '../job-detail/open-job.js';
import styles from './dead-groups.module.css';
import { deadText } from './dead-text.js';

export function DeadGroupDetails({ group }: { readonly group: ShownDeadGroup }) {
  const { hrefOf } = useOpenJob();
  return (
    <>
      {group.example !== undefined && <ExampleStack example={group.example} />}
      <dl className={panel.properties}>
        {group.count > 1 && (
          <Property label={deadText.since}>
            <Timestamp atMs={group.firstDeadAtMs} />
          </Property>
        )}
        <Property label={deadText.columns.queues}>
          <VisibleText text={deadText.countsOf(group.queues)} />
        </Property>
        <Property label={deadText.names}>
          <VisibleText text={deadText.countsOf(group.names)} />
        </Property>
        {group.samples.length > 0 && (
          <Property label={deadText.samples}>
            {group.samples.map((id) => (
              <Link key={id} href={hrefOf(id)} className={styles.sample}>
                <code>
                  <VisibleText text={id} />
                </code>
              </Link>
            ))}
          </Property>
        )}
      </dl>
    </>
  );
}

/** A group has only a summary of its error, so the stack comes from the job that the summary was taken from. */
function ExampleStack({ example }: Required<Pick<ShownDeadGroup, 'example'>>) {
  const query = useQuery(exampleJobQuery(example.id));
  return (
    <QueryBoundary query={query} loading={<Skeleton rows={2} label={deadText.stackLoading} />} notFound={null}>
      {({ job }) => {
        // The job may have been retried since the groups were read.
        const error = job.state === 'dead' ? job.attemptLog.at(-1)?.error : undefined;
        return (
          error !== undefined && (
            <div className={styles.stack}>
              {!example.message.includes(error.message.trim()) && <ErrorMessage error={error} />}
              <StackView error={error} label={deadText.stackOf(job.id)} />
            </div>
          )
        );
      }}
    </QueryBoundary>
  );
}
