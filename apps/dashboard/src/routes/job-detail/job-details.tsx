import type { JobResponse } from '@holdfast/contract';
import type { UseQueryResult } from '@tanstack/react-query';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { JobAnswer } from './answer/job-answer.js';
import { JobLogs } from './attempt-notes.js';
import { JobOptions, JobStorage, KeyFacts } from './job-facts.js';
import { JobOutput } from './job-output.js';
import styles from './job-panel.module.css';
import { Timestamp } from './job-properties.js';
import { jobText } from './job-text.js';
import { JobValue } from './job-value.js';
import { AllSteps } from './steps/job-steps.js';
import { JobTimeline } from './time/job-timeline.js';

/** The body of the job panel, most important first. */
export default function JobDetails({ query }: { readonly query: UseQueryResult<JobResponse> }) {
  return (
    <QueryBoundary
      query={query}
      loading={<Skeleton rows={6} label={jobText.loading} />}
      notFound={(wasShown) => {
        const { title, note } = wasShown ? jobText.deleted : jobText.missing;
        return <EmptyState title={title}>{note}</EmptyState>;
      }}
    >
      {(response) => (
        <div className={styles.details}>
          <KeyFacts response={response} />
          <JobAnswer response={response} />
          {response.unreadMessages && <UnreadMessages messages={response.unreadMessages} />}
          {response.stream && <JobOutput stream={response.stream} />}
          <JobValue job={response.job} part="payload" />
          <JobTimeline response={response} />
          <div>
            <AllSteps response={response} />
            <JobLogs attempts={response.job.attemptLog} />
            <JobOptions response={response} />
            <JobStorage job={response.job} />
          </div>
        </div>
      )}
    </QueryBoundary>
  );
}

function UnreadMessages({ messages }: { readonly messages: NonNullable<JobResponse['unreadMessages']> }) {
  return (
    <section aria-label={jobText.unread}>
      <h3>{jobText.unread}</h3>
      <p className={styles.note}>{jobText.unreadNote}</p>
      <ul>
        {messages.map(({ name, atMs }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: messages have no id, and the items have no state.
          <li key={index}>
            <code>
              <VisibleText text={name} />
            </code>{' '}
            · <Timestamp atMs={atMs} />
          </li>
        ))}
      </ul>
    </section>
  );
}
