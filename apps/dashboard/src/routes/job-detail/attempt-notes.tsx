import type { Attempt, LogLine } from '@holdfast/contract';
import { Link } from 'wouter';
import { ProgressBar } from '../../components/feedback/progress-bar.js';
import { Fold } from '../../components/fold.js';
import { ScrollRegion } from '../../components/scroll-region.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatClock, isoTime } from '../../format/time.js';
import { workerJobsHref } from '../jobs/filter-hrefs.js';
import styles from './attempt-notes.module.css';
import { Property } from './job-properties.js';
import { jobText } from './job-text.js';

/** The lines that the handler logged, by attempt. */
export function JobLogs({ attempts }: { readonly attempts: readonly Attempt[] }) {
  const logged = attempts.filter(({ lines }) => lines !== undefined);
  if (logged.length === 0) return null;
  return (
    <Fold title={jobText.logs} note={jobText.logLines(logged.flatMap(({ lines = [] }) => lines).length)}>
      <ScrollRegion className={styles.log} label={jobText.logs}>
        {logged.map(({ attempt, startedAtMs, lines = [], droppedLines = 0 }) => (
          <div key={`${attempt} ${startedAtMs}`}>
            {attempts.length > 1 && <p className={styles.attempt}>{jobText.attempt(attempt)}</p>}
            {droppedLines > 0 && <p className={styles.attempt}>{jobText.droppedLines(droppedLines)}</p>}
            <ol className={styles.lines}>
              {lines.map((line, index) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: the index counts dropped lines, so it is stable.
                <Line key={droppedLines + index} line={line} />
              ))}
            </ol>
          </div>
        ))}
      </ScrollRegion>
    </Fold>
  );
}

export function WorkerLink({ worker }: { readonly worker: string }) {
  return (
    <Link href={workerJobsHref(worker)}>
      <code>
        <VisibleText text={worker} />
      </code>
    </Link>
  );
}

/** Shows a number from 0 to 1 as a progress bar, and any other value as JSON. */
export function Progress({ json }: { readonly json: string }) {
  const fraction = parseFraction(json);
  return (
    <Property label={jobText.progress}>
      {fraction === undefined ? (
        <code>
          <VisibleText text={json} />
        </code>
      ) : (
        <span className={styles.progress}>
          <ProgressBar value={fraction} max={1} label={jobText.progress} />
          <span>{jobText.share(fraction)}</span>
        </span>
      )}
    </Property>
  );
}

/** Returns the value if the JSON is a number from 0 to 1, and `undefined` otherwise. */
export function parseFraction(json: string): number | undefined {
  const fraction = /^[01](?:\.\d+)?(?:e-\d+)?$|^\d(?:\.\d+)?e-\d+$/i.test(json) ? Number(json) : Number.NaN;
  return fraction >= 0 && fraction <= 1 ? fraction : undefined;
}

function Line({ line }: { readonly line: LogLine }) {
  return (
    <li>
      <time dateTime={isoTime(line.atMs)}>{formatClock(line.atMs)}</time> <VisibleText text={line.text} lines />
    </li>
  );
}
