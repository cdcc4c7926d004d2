import { type AnswerStatus } from '@holdfast/client/ai';
import { type ReactNode, useEffect, useState } from 'react';

const STATUS_TEXTS: Record<AnswerStatus['status'], string> = {
  waiting: 'Waiting for a worker.',
  running: 'Answering.',
  retrying: 'The attempt failed. Retrying',
  completed: 'The answer is complete.',
  dead: 'Every attempt failed.',
  cancelled: 'Stopped.',
  missing: 'The job was deleted.',
};

interface JobStatusProps {
  readonly job: AnswerStatus | undefined;
  readonly error: Error | undefined;
}

/** The state of the latest answer's job, and a link to it. */
export function JobStatus({ job, error }: JobStatusProps): ReactNode {
  const text = job && (job.connected ? STATUS_TEXTS[job.status] : 'The shop is unreachable. Reconnecting.');
  return (
    <p id="job-status">
      <span>
        <span role="status" className={error && 'error'}>
          {error?.message ?? text}
        </span>
        {job?.connected && job.retryAtMs !== undefined && <Countdown key={job.retryAtMs} untilMs={job.retryAtMs} />}
      </span>
      {job && (
        <a href={`/admin/queues/jobs?job=${encodeURIComponent(job.jobId)}`} target="_blank" rel="noopener">
          Open the job in the dashboard
        </a>
      )}
    </p>
  );
}

function Countdown({ untilMs }: { readonly untilMs: number }): ReactNode {
  const [nowMs, setNowMs] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNowMs(Date.now()), 250);
    return () => clearInterval(timer);
  }, []);
  return <span role="timer"> in {Math.max(0, Math.ceil((untilMs - nowMs) / 1_000))} s.</span>;
}
