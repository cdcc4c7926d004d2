import { formatDuration } from '../../../format/time.js';
import { Progress, WorkerLink } from '../attempt-notes.js';
import { ErrorMessage } from '../errors/error-message.js';
import { StackView } from '../errors/stack-view.js';
import panel from '../job-panel.module.css';
import { Property, Timestamp } from '../job-properties.js';
import { jobText } from '../job-text.js';
import styles from './job-timeline.module.css';
import { lengthOf } from './time-axis.js';
import type { TimeRow } from './time-rows.js';

const { properties } = jobText;

interface AttemptDetailsProps {
  readonly row: TimeRow;
  /** The attempt's latest run. Each wait in a step ends a run. */
  readonly attempt: NonNullable<TimeRow['attempt']>;
  /** False if the top of the panel already shows the error. */
  readonly showsError: boolean;
}

export function AttemptDetails({ row: { fromMs, waits = [] }, attempt, showsError }: AttemptDetailsProps) {
  const { worker, progress, outcome, error } = attempt;
  return (
    <>
      <dl className={panel.properties}>
        <Property label={properties.started}>
          <Timestamp atMs={fromMs} />
        </Property>
        {waits.length > 0 && (
          <Property label={properties.waited}>
            {waits.map((wait) => `${formatDuration(lengthOf(wait))} ${wait.note ?? ''}`.trim()).join(', ')}
          </Property>
        )}
        <Property label={properties.worker}>
          <WorkerLink worker={worker} />
        </Property>
        {progress !== undefined && outcome !== 'running' && <Progress json={progress} />}
      </dl>
      {showsError && error !== undefined && (
        <>
          <ErrorMessage error={error} />
          <div className={styles.stack}>
            <StackView error={error} label={jobText.stackOf(attempt.attempt)} />
          </div>
        </>
      )}
    </>
  );
}
