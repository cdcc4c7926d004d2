import type { OverviewResponse, QueueSummary } from '@holdfast/contract';
import { Link } from 'wouter';
import { Sparkline, type SparkSeries } from '../../components/data/sparkline.js';
import { Stat, StatGroup } from '../../components/data/stat.js';
import { Age } from '../../components/text/relative-time.js';
import { formatCount } from '../../format/number.js';
import { useFreshness } from '../../live/freshness.js';
import { useStatHistory } from '../../live/stat-history.js';
import { overviewText } from './overview-text.js';
import { sum } from './throughput.js';

const SPARK_POINTS = 60;

export function OverviewStats({ response, updatedAtMs }: { response: OverviewResponse; updatedAtMs: number }) {
  const totals = totalsOf(response.queues);
  const oldestAtMs = oldestReady(response.queues);
  const oldestMs = oldestAtMs === undefined ? 0 : Math.max(0, response.serverTimeMs - oldestAtMs);
  const historyOf = useStatHistory({ ...totals, oldest: oldestMs }, updatedAtMs);
  const dimmed = useFreshness().kind === 'stale';
  const spark = (name: keyof typeof overviewText.stats, tone: SparkSeries['tone']) => {
    const values = historyOf(name);
    const label = overviewText.history(overviewText.stats[name], values.length);
    return <Sparkline series={[{ tone, values }]} slots={SPARK_POINTS} width={140} height={22} label={label} />;
  };
  const count = (name: keyof typeof totals, href: string) => <Link href={href}>{formatCount(totals[name])}</Link>;
  return (
    <StatGroup columns="five" dimmed={dimmed}>
      <Stat
        label={overviewText.stats.ready}
        value={count('ready', '/jobs?state=ready')}
        chart={spark('ready', 'text')}
      />
      <Stat label={overviewText.stats.leased} value={count('leased', '/leases')} chart={spark('leased', 'accent')} />
      <Stat
        label={overviewText.stats.retrying}
        value={count('retrying', '/jobs?state=scheduled')}
        chart={spark('retrying', 'caution')}
      />
      <Stat
        label={overviewText.stats.dead}
        tone={totals.dead > 0 ? 'danger' : undefined}
        value={count('dead', '/dead')}
        chart={spark('dead', 'danger')}
      />
      <Stat
        label={overviewText.stats.oldest}
        value={oldestAtMs === undefined ? overviewText.nothingWaits : <Age atMs={oldestAtMs} />}
        chart={spark('oldest', 'text')}
      />
    </StatGroup>
  );
}

function totalsOf(queues: readonly QueueSummary[]) {
  return {
    ready: sum(queues.map((queue) => queue.counts.ready)),
    leased: sum(queues.map((queue) => queue.counts.leased)),
    retrying: sum(queues.map((queue) => queue.retrying)),
    dead: sum(queues.map((queue) => queue.counts.dead)),
  };
}

function oldestReady(queues: readonly QueueSummary[]): number | undefined {
  const times = queues.flatMap((queue) => queue.oldestReadyAtMs ?? []);
  return times.length === 0 ? undefined : Math.min(...times);
}
