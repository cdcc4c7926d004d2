import type { OverviewResponse } from '@holdfast/contract';
import { Link } from 'wouter';
import { Sparkline, type SparkSeries } from '../../components/data/sparkline.js';
import { Stat, StatGroup } from '../../components/data/stat.js';
import { Age } from '../../components/text/relative-time.js';
import { formatCount } from '../../format/number.js';
import { byMinute, valuesOf } from '../../history/history-series.js';
import { describeRange } from '../../history/time-range.js';
import { useHistory } from '../../history/use-history.js';
import { useKeepRange, useTimeRange } from '../../history/use-time-range.js';
import { useFreshness } from '../../live/freshness.js';
import { overviewText } from './overview-text.js';

/** The work that is waiting or running. Dead jobs are reported as problems instead. */
export function OverviewStats({ totals }: Pick<OverviewResponse, 'totals'>) {
  const counts = { ...totals.counts, retrying: totals.retrying };
  const oldestAtMs = totals.oldestReadyAtMs;
  const history = useHistory().data;
  const { range } = useTimeRange();
  const keepRange = useKeepRange();
  const dimmed = useFreshness().kind === 'stale';
  const spark = (name: keyof typeof overviewText.stats, tone: SparkSeries['tone']) => {
    const values = valuesOf(
      history && byMinute(history),
      ({ backlog }) => backlog?.[name === 'oldest' ? 'oldestMs' : name],
    );
    const label = `${overviewText.stats[name]}, ${describeRange(range)}`;
    return <Sparkline series={[{ tone, values }]} width={140} height={22} label={label} />;
  };
  const count = (name: keyof typeof counts, href: string) => (
    <Link href={keepRange(href)}>{formatCount(counts[name])}</Link>
  );
  return (
    <StatGroup columns="four" dimmed={dimmed}>
      <Stat
        label={overviewText.stats.ready}
        value={count('ready', '/jobs?state=ready')}
        chart={spark('ready', 'text')}
      />
      <Stat label={overviewText.stats.leased} value={count('leased', '/leases')} chart={spark('leased', 'accent')} />
      <Stat
        label={overviewText.stats.retrying}
        value={count('retrying', '/jobs?state=retrying&view=errors')}
        chart={spark('retrying', 'caution')}
      />
      <Stat
        label={overviewText.stats.oldest}
        value={oldestAtMs === undefined ? overviewText.nothingWaits : <Age atMs={oldestAtMs} />}
        chart={spark('oldest', 'text')}
      />
    </StatGroup>
  );
}
