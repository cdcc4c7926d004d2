import type { HistoryResponse, JobState, OverviewResponse, QueuePause } from '@holdfast/contract';
import { useState } from 'react';
import { Link } from 'wouter';
import { useSupportsActions } from '../../api/meta.js';
import { classNames } from '../../components/class-names.js';
import { Sparkline } from '../../components/data/sparkline.js';
import table from '../../components/data/table.module.css';
import { Icon } from '../../components/icon.js';
import { Age } from '../../components/text/relative-time.js';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { formatCount, formatRate } from '../../format/number.js';
import { visibleText } from '../../format/untrusted-text.js';
import { hasData } from '../../history/history-series.js';
import { historyText } from '../../history/history-text.js';
import { describeRange } from '../../history/time-range.js';
import { useHistory } from '../../history/use-history.js';
import { useKeepRange, useTimeRange } from '../../history/use-time-range.js';
import { queueHref } from '../queue/queue-href.js';
import styles from './overview.module.css';
import { overviewText } from './overview-text.js';
import { DrainButton, PauseButton } from './queue-actions.js';
import { completeIntervals, type Rates, recentRates } from './throughput.js';

type QueueHistory = HistoryResponse['queues'][number];

const columns = overviewText.columns;

export function QueueTable({ queues, nowMs }: { readonly queues: OverviewResponse['queues']; readonly nowMs: number }) {
  const supportsActions = useSupportsActions();
  const history = useHistory().data;
  return (
    <div className={table.frame}>
      <table className={classNames(table.table, table.figures, styles.queues)}>
        <thead>
          <tr>
            <th scope="col" className={styles.name}>
              {columns.queue}
            </th>
            <NumberHead text={columns.ready} className={styles.count} />
            <NumberHead text={columns.leased} className={classNames(styles.count, styles.running)} />
            <NumberHead text={columns.retrying} hint={columns.retryingHint} className={styles.roomy} />
            <NumberHead text={columns.scheduled} className={styles.wide} />
            <NumberHead text={columns.dead} className={styles.count} />
            <NumberHead
              text={columns.completed}
              hint={columns.completedHint}
              className={classNames(styles.count, styles.widest)}
            />
            <NumberHead text={columns.oldest} className={styles.oldest} />
            <RateHead />
            <th scope="col" className={styles.spark}>
              {columns.throughput}
            </th>
            {supportsActions && (
              <th scope="col" className={styles.actions}>
                <span className={styles.hidden}>{columns.actions}</span>
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {queues.map((queue) => (
            <QueueRow
              key={queue.name}
              history={history}
              queue={queue}
              nowMs={nowMs}
              supportsActions={supportsActions}
            />
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface NumberHeadProps {
  readonly text: string;
  readonly hint?: string;
  readonly className?: string | undefined;
}

function NumberHead({ text, hint, className }: NumberHeadProps) {
  return (
    <th scope="col" className={classNames(table.number, className)} title={hint}>
      {text}
    </th>
  );
}

/** The column header for the rates. Its colours also serve as the legend for the sparklines. */
function RateHead() {
  const { enqueued, completed, failed, unit } = columns.rates;
  return (
    <th scope="col" className={classNames(table.number, styles.rate)} title={columns.ratesHint}>
      {enqueued} · <span className={styles.out}>{completed}</span> · <span className={styles.failed}>{failed}</span>{' '}
      {unit}
    </th>
  );
}

interface QueueRowProps {
  readonly queue: OverviewResponse['queues'][number];
  readonly nowMs: number;
  readonly history: HistoryResponse | undefined;
  /** Whether the server supports queue actions. */
  readonly supportsActions: boolean;
}

function QueueRow({ queue, nowMs, history, supportsActions }: QueueRowProps) {
  const keepRange = useKeepRange();
  const recorded = history?.queues.find((known) => known.queue === queue.name);
  const rates = recentRates(completeIntervals(queue.throughput, nowMs));
  const address = encodeURIComponent(queue.name);
  const jobs = (state: JobState | 'retrying') => `/jobs?state=${state}&queue=${address}`;
  return (
    <tr>
      <th scope="row" className={styles.name}>
        <span className={styles.nameLine}>
          <Link href={keepRange(queueHref(queue.name))} className={styles.queue}>
            <TwoLineText text={queue.name} />
          </Link>
          {queue.paused !== undefined && <PausedBadge pause={queue.paused} nowMs={nowMs} />}
        </span>
      </th>
      <Count value={queue.counts.ready} href={jobs('ready')} />
      <Count value={queue.counts.leased} href={jobs('leased')} />
      <Count value={queue.retrying} href={jobs('retrying')} className={styles.roomy} />
      <Count value={queue.counts.scheduled} href={jobs('scheduled')} className={styles.wide} />
      <Count
        value={queue.counts.dead}
        href={`/dead?queue=${address}`}
        className={queue.counts.dead > 0 ? styles.dead : undefined}
      />
      {hasData(history) ? (
        <Count value={recorded?.completed ?? 0} href={jobs('completed')} className={styles.widest} />
      ) : (
        <td className={classNames(table.number, styles.widest)}>–</td>
      )}
      <td className={table.number}>
        {queue.oldestReadyAtMs === undefined ? '–' : <Age atMs={queue.oldestReadyAtMs} />}
      </td>
      <td className={classNames(table.number, styles.rate)}>
        {rates === undefined ? (
          '–'
        ) : (
          <RateText rates={{ ...rates, failed: queue.rates?.failedPerSecond ?? rates.failed }} />
        )}
      </td>
      <td className={styles.spark}>{recorded !== undefined && <Trend history={recorded} />}</td>
      {supportsActions && (
        <td className={styles.actions}>
          <span className={styles.wide}>
            <DrainButton queue={queue} />
          </span>
          <PauseButton queue={queue} />
        </td>
      )}
    </tr>
  );
}

/** The tooltip says who paused the queue, until when and why. */
function PausedBadge({ pause, nowMs }: { readonly pause: QueuePause; readonly nowMs: number }) {
  return (
    <span className={styles.paused} title={visibleText(overviewText.pausedBy(pause, nowMs))}>
      <Icon name="pause" size={12} />
      <span className={styles.pausedWord}>{overviewText.paused}</span>
    </span>
  );
}

function Count({ value, href, className }: { value: number; href: string; className?: string | undefined }) {
  // Once a link, always a link: counts often drop to zero briefly, and removing the link would lose focus and clicks.
  const [isLink, setIsLink] = useState(value > 0);
  if (value > 0 && !isLink) setIsLink(true);
  return (
    <td className={classNames(table.number, value === 0 && table.muted, className)}>
      {isLink ? <Link href={href}>{formatCount(value)}</Link> : '0'}
    </td>
  );
}

function Trend({ history }: { readonly history: QueueHistory }) {
  const { range } = useTimeRange();
  const label = `${visibleText(history.queue)}, ${describeRange(range)}: ${historyText.totals(history)}`;
  // The last step is incomplete, and would look like a fall in throughput.
  const values = (key: keyof Rates) => history.trend.slice(0, -1).map((point) => point?.[key] ?? null);
  return (
    <div title={label}>
      <Sparkline
        width={120}
        height={24}
        label={label}
        series={[
          { tone: 'muted', values: values('enqueued') },
          { tone: 'accent', values: values('completed') },
          ...(history.failed > 0 ? [{ tone: 'danger' as const, values: values('failed') }] : []),
        ]}
      />
    </div>
  );
}

function RateText({ rates }: { readonly rates: Rates }) {
  return (
    <>
      {formatRate(rates.enqueued)} <span className={table.muted}>·</span>{' '}
      <span className={styles.out}>{formatRate(rates.completed)}</span> <span className={table.muted}>·</span>{' '}
      <span className={rates.failed > 0 ? styles.failed : table.muted}>{formatRate(rates.failed)}</span>
    </>
  );
}
