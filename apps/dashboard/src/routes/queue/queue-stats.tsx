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
import { queueText } from './queue-text.js';

const text = queueText.stats;

/** The queue's jobs by state, and its completions in the time range. Each count links to those jobs. */
export function QueueStats({ queue }: { readonly queue: QueueSummary }) {
  const { counts, oldestReadyAtMs, evictedDead } = queue;
  const history = useHistory(queue.name).data;
  const { range } = useTimeRange();
  const dimmed = useFreshness().kind === 'stale';
  const filter = `queue=${encodeURIComponent(queue.name)}`;
  const count = (state: StateChoice, value = countIn(queue, state)) => (
    <Link href={state === 'dead' ? `/dead?${filter}` : `/jobs?state=${state}&${filter}`}>{formatCount(value)}</Link>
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
          value={hasData(history) ? count('completed', history?.totals.completed) : queueText.noData}
          note={describeRange(range)}
        />
      )}
    </StatGroup>
  );
}
