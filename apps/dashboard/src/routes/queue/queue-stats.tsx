import type { QueueSummary } from '@holdfast/contract';
import { Link } from 'wouter';
import { countIn } from '../../api/overview.js';
import { Stat, StatGroup } from '../../components/data/stat.js';
import { Age } from '../../components/text/relative-time.js';
import { formatCount } from '../../format/number.js';
import { hasData } from '../../history/history-series.js';
import { describeRange } from '../../history/time-range.js';
import { useHistory } from '../../history/use-history.js';
import { useTimeRange } from '../../history/use-time-range.js';
import { useFreshness } from '../../live/freshness.js';
import type { StateChoice } from '../jobs/jobs-view.js';
import styles from './queue.module.css';
import { queueText } from './queue-text.js';

const text = queueText.stats;

/**
 * The queue's jobs by state, each count with a link to those jobs. The completions in the time range have none, because
 * retention may have deleted some of those jobs, and kept older ones.
 */
export function QueueStats({ queue }: { readonly queue: QueueSummary }) {
  const { counts, oldestReadyAtMs, evictedDead } = queue;
  const history = useHistory(queue.name).data;
  const { range } = useTimeRange();
  const dimmed = useFreshness().kind === 'stale';
  const filter = `queue=${encodeURIComponent(queue.name)}`;
  const count = (state: StateChoice, label = formatCount(countIn(queue, state))) => (
    <Link href={state === 'dead' ? `/dead?${filter}` : `/jobs?state=${state}&${filter}`}>{label}</Link>
  );
  const oldest =
    oldestReadyAtMs === undefined ? undefined : (
      <>
        {text.oldest} <Age atMs={oldestReadyAtMs} />
      </>
    );
  return (
    <StatGroup columns="six" dimmed={dimmed}>
      <Stat label={text.ready} value={count('ready')} note={oldest} />
      <Stat label={text.running} value={count('leased')} />
      <Stat label={text.retrying} value={count('retrying')} tone={queue.retrying > 0 ? 'caution' : undefined} />
      <Stat label={text.scheduled} value={count('upcoming')} />
      <Stat
        label={text.dead}
        value={count('dead')}
        note={evictedDead && text.evicted(evictedDead.count)}
        tone={counts.dead > 0 ? 'danger' : undefined}
      />
      {history?.recording === false ? (
        <Stat label={text.completed} value={count('completed')} note={text.retained} />
      ) : (
        <Stat
          label={text.completed}
          value={history && hasData(history) ? formatCount(history.totals.completed) : queueText.noData}
          note={
            <>
              {describeRange(range)} ·{' '}
              <span className={styles.retained}>{count('completed', text.retainedJobs(counts.completed))}</span>
            </>
          }
        />
      )}
    </StatGroup>
  );
}
