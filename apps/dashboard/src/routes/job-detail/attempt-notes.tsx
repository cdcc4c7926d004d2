import type { Attempt, LogLine } from '@holdfast/contract';
import { ProgressBar } from '../../components/feedback/progress-bar.js';
import { ScrollRegion } from '../../components/scroll-region.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatClock, isoTime } from '../../format/time.js';
import styles from './attempt-notes.module.css';
import { jobText } from './job-text.js';

/** The progress and log lines that the handler reported during an attempt. */
export function AttemptNotes({ attempt, open }: { readonly attempt: Attempt; readonly open: boolean }) {
  const { progress, lines, droppedLines = 0 } = attempt;
  return (
    <>
      {progress !== undefined && <Progress json={progress} />}
      {lines !== undefined && (
        <details className={styles.log} open={open}>
          <summary>{jobText.log(lines.length)}</summary>
          {droppedLines > 0 && <p className={styles.dropped}>{jobText.droppedLines(droppedLines)}</p>}
          <ScrollRegion className={styles.scroll} label={jobText.logOf(attempt.attempt)}>
            <ol className={styles.lines}>
              {lines.map((line, index) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: the index counts dropped lines, so it is stable.
                <Line key={droppedLines + index} line={line} />
              ))}
            </ol>
          </ScrollRegion>
        </details>
      )}
    </>
  );
}

/** Shows a number from 0 to 1 as a progress bar, and any other value as JSON. */
function Progress({ json }: { readonly json: string }) {
  const fraction = parseFraction(json);
  return (
    <div className={styles.progress}>
      <span>{jobText.progress}</span>
      {fraction === undefined ? (
        <code className={styles.value}>
          <VisibleText text={json} />
        </code>
      ) : (
        <>
          <ProgressBar value={fraction} max={1} label={jobText.progress} />
          <span>{jobText.share(fraction)}</span>
        </>
      )}
    </div>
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
