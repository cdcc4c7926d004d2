import { Button } from '../../components/controls/button.js';
import { ProgressBar } from '../../components/feedback/progress-bar.js';
import { visibleText } from '../../format/untrusted-text.js';
import { QueueFilter } from './filter/queue-filter.js';
import type { LongSearch } from './job-search.js';
import { jobsText } from './jobs-text.js';
import styles from './search-progress.module.css';

const text = jobsText.search;

interface SearchProgressProps {
  readonly search: LongSearch;
  /** The queues to which the search can be narrowed. */
  readonly queues?: readonly string[];
  readonly onQueue?: (queue: string | undefined) => void;
}

export function SearchProgress({ search, queues = [], onQueue }: SearchProgressProps) {
  const { status, response, error } = search;
  const { scanned = 0, candidates } = response.scan ?? {};
  const isDone = status === 'done';
  // The same button serves every status, so that it keeps focus.
  const onClick = { running: search.stop, stopped: search.resume, done: search.restart }[status];
  return (
    <section className={styles.search} aria-label={text.label}>
      <div className={styles.progress}>
        <span role="status" className={styles.status}>
          {error === null ? text.status[status] : text.failed(visibleText(error.message))}
        </span>{' '}
        {text.count(response.rows.length, scanned, isDone ? undefined : candidates)}
        {!isDone && candidates !== undefined && <ProgressBar value={scanned} max={candidates} label={text.label} />}
      </div>
      {onQueue && !isDone && response.filter?.queue === undefined && queues.length > 1 && (
        <div className={styles.narrow}>
          {text.narrow}
          <QueueFilter queues={queues} queue={undefined} onQueue={onQueue} />
        </div>
      )}
      <Button size="small" onClick={onClick}>
        {text.button[status]}
      </Button>
    </section>
  );
}
