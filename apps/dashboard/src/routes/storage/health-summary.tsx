import type { AttentionItem, HistoryResponse, StorageResponse, StoreHealth } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { attentionQuery } from '../../api/attention.js';
import { getJson } from '../../api/http.js';
import { serverClock } from '../../api/server-clock.js';
import { classNames } from '../../components/class-names.js';
import { Banner } from '../../components/feedback/banner.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { Icon } from '../../components/icon.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { visibleText } from '../../format/untrusted-text.js';
import { useFreshness } from '../../live/freshness.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { describeHealth, RECENT_MS, type Statement, slowdownOf, typicalCommitMs } from './disk-health.js';
import styles from './storage.module.css';
import { storageText } from './storage-text.js';

const ICONS = { good: 'completed', neutral: 'info', caution: 'warning', danger: 'dead' } as const;

interface HealthSummaryProps {
  readonly health: StoreHealth;
  /** Absent if the store cannot respond. */
  readonly response?: StorageResponse | undefined;
}

/** Describes the present, whichever time range the charts show. */
export function HealthSummary({ health, response }: HealthSummaryProps) {
  const attention = useQuery(attentionQuery(useRefresh(SLOW_REFRESH_MS)));
  const isDatabase = response?.report.segments.length === 0;
  const sampled = useSampledCommits(isDatabase);
  if (health.status === 'open' && !(attention.isFetched && (sampled.isFetched || !isDatabase))) {
    return <Skeleton rows={1} label={storageText.loading} />;
  }
  const measured = response?.metrics.syncLatency.filter(({ atMs }) => response.serverTimeMs - atMs <= RECENT_MS) ?? [];
  // Data that could not be refreshed says nothing about the present.
  const samples = sampled.isError ? undefined : sampled.data;
  const warnings = attention.isError ? undefined : attention.data?.items;
  const commitMs = typicalCommitMs(measured) ?? samples?.totals.sync?.p50Ms;
  const intervals = samples?.points.flatMap((point) => point?.sync ?? []) ?? measured;
  const [lead, ...others] = describeHealth({
    health,
    report: response?.report,
    warnings: warnings?.filter((item) => !hasOwnBanner(item, health, response)),
    commitMs,
    slowdown: slowdownOf(intervals, commitMs),
  });
  return (
    <>
      <Lead {...lead} />
      {others.map(({ tone, sentence, detail }) => (
        <Banner key={sentence} tone={tone === 'danger' ? tone : 'caution'} title={visibleText(sentence)}>
          {detail && <VisibleText text={detail} lines />}
        </Banner>
      ))}
    </>
  );
}

function Lead({ tone, sentence, detail }: Statement) {
  const isStale = useFreshness().kind === 'stale';
  // The figures of a working store change at every refresh, which a screen reader must not announce.
  return (
    <div role={detail ? 'alert' : undefined} className={classNames(styles.health, !isStale && styles[tone])}>
      <Icon name={ICONS[tone]} />
      <p className={styles.lead}>
        <VisibleText text={sentence} />
      </p>
      {detail && (
        <p className={styles.detail}>
          <VisibleText text={detail} lines />
        </p>
      )}
    </div>
  );
}

/** A database does not report its syncs, but the history times a few of its commits in each minute. */
function useSampledCommits(enabled: boolean) {
  return useQuery({
    queryKey: ['history', 'recentCommits'],
    queryFn: ({ signal }) => {
      const toMs = Math.ceil(serverClock.now());
      const fromMs = toMs - (toMs % RECENT_MS) - RECENT_MS;
      return getJson<HistoryResponse>(['history'], { fromMs, toMs, queues: false }, signal);
    },
    enabled,
    ...useRefresh(SLOW_REFRESH_MS),
  });
}

function hasOwnBanner(item: AttentionItem, { failingTasks }: StoreHealth, response?: StorageResponse): boolean {
  if (item.kind !== 'failingTask') return false;
  const { task } = item.failure;
  if (task === 'compaction') return response?.report.compaction?.stoppedBy !== undefined;
  return task === 'backup' && failingTasks?.some((own) => own.task === task) === true;
}
