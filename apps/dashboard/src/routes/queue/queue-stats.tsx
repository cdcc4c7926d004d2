import type { JobState, QueueSummary } from '@holdfast/contract';
import { Link } from 'wouter';
import { Figure, Figures } from '../../components/data/stat.js';
import { Age } from '../../components/text/relative-time.js';
import { formatCount } from '../../format/number.js';
import { useFreshness } from '../../live/freshness.js';
import { queueText } from './queue-text.js';

const text = queueText.figures;

/** The queue's jobs by state. Each count links to those jobs. */
export function QueueFigures({ queue }: { readonly queue: QueueSummary }) {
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
    <Figures columns="five" dimmed={dimmed}>
      <Figure label={text.ready} value={count('ready')} note={oldest} />
      <Figure label={text.running} value={count('leased')} />
      <Figure label={text.scheduled} value={count('scheduled')} note={text.retrying(queue.retrying)} />
      <Figure label={text.dead} value={count('dead')} tone={counts.dead > 0 ? 'danger' : undefined} />
      <Figure label={text.completed} value={count('completed')} note={text.retained} />
    </Figures>
  );
}
