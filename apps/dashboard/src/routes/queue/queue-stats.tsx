import type { JobState, QueueSummary } from '@holdfast/contract';
import { Link } from 'wouter';
import { Stat, StatGroup } from '../../components/data/stat.js';
import { Age } from '../../components/text/relative-time.js';
import { formatCount } from '../../format/number.js';
import { useFreshness } from '../../live/freshness.js';
import { queueText } from './queue-text.js';

const text = queueText.stats;

/** The queue's jobs by state. Each count links to those jobs. */
export function QueueStats({ queue }: { readonly queue: QueueSummary }) {
  const { counts, oldestReadyAtMs } = queue;
  const dimmed = useFreshness().kind === 'stale';
  const filter = `queue=${encodeURIComponent(queue.name)}`;
  const count = (state: JobState) => (
    <Link href={state === 'dead' ? `/dead?${filter}` : `/jobs?state=${state}&${filter}`}>
      {formatCount(counts[state])}
    </Link>
  );
  const oldest =
    oldestReadyAtMs === undefined ? undefined : (
      <>
        {text.oldest} <Age atMs={oldestReadyAtMs} />
      </>
    );
  return (
    <StatGroup columns="five" dimmed={dimmed}>
      <Stat label={text.ready} value={count('ready')} note={oldest} />
      <Stat label={text.running} value={count('leased')} />
      <Stat label={text.scheduled} value={count('scheduled')} note={text.retrying(queue.retrying)} />
      <Stat label={text.dead} value={count('dead')} tone={counts.dead > 0 ? 'danger' : undefined} />
      <Stat label={text.completed} value={count('completed')} note={text.retained} />
    </StatGroup>
  );
}
