import type { JobId } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { exampleJobQuery } from '../../api/dead-groups.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { ErrorMessage } from '../job-detail/errors/error-message.js';
import { StackView } from '../job-detail/errors/stack-view.js';
import panel from '../job-detail/job-panel.module.css';
import { Property } from '../job-detail/job-properties.js';
import { useOpenJob } from '../job-detail/open-job.js';
import { type ErrorGroup, messageOf } from './error-group.js';
import { errorGroupText as text } from './error-group-text.js';
import styles from './error-groups.module.css';

interface ErrorGroupDetailsProps {
  readonly group: ErrorGroup;
  /** Further properties. */
  readonly children: ReactNode;
}

export function ErrorGroupDetails({ group, children }: ErrorGroupDetailsProps) {
  return (
    <>
      {messageOf(group).isExample && <p className={styles.note}>{text.example}</p>}
      {group.example !== undefined && <ExampleStack example={group.example} />}
      <dl className={panel.properties}>
        <Property label={text.columns.queues}>
          <VisibleText text={text.countsOf(group.queues)} />
        </Property>
        <Property label={text.names}>
          <VisibleText text={text.countsOf(group.names)} />
        </Property>
        {children}
      </dl>
    </>
  );
}

/** Links that open the jobs beside the table. */
export function SampleJobs({ ids }: { readonly ids: readonly JobId[] }) {
  const { hrefOf } = useOpenJob();
  return ids.map((id) => (
    <Link key={id} href={hrefOf(id)} className={styles.sample}>
      <code>
        <VisibleText text={id} />
      </code>
    </Link>
  ));
}

/** A group has only a summary of its error, so the stack comes from the job that the summary was taken from. */
function ExampleStack({ example }: Required<Pick<ErrorGroup, 'example'>>) {
  const query = useQuery(exampleJobQuery(example.id));
  return (
    <QueryBoundary query={query} loading={<Skeleton rows={2} label={text.stackLoading} />} notFound={() => null}>
      {({ job, waitingStep }) => {
        // The job may have been retried since the groups were read.
        const error = waitingStep?.error ?? (job.lastError && job.attemptLog.at(-1)?.error);
        return (
          error !== undefined && (
            <div className={styles.stack}>
              {!example.message.includes(error.message.trim()) && <ErrorMessage error={error} />}
              <StackView error={error} label={text.stackOf(job.id)} />
            </div>
          )
        );
      }}
    </QueryBoundary>
  );
}
