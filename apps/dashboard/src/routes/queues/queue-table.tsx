import type { HistoryCounts, JobState, QueueRates, QueueRow, QueuesResponse } from '@holdfast/contract';
import { useState } from 'react';
import { Link } from 'wouter';
import { countIn } from '../../api/overview.js';
import { classNames } from '../../components/class-names.js';
import { Sparkline } from '../../components/data/sparkline.js';
import table from '../../components/data/table.module.css';
import { Icon } from '../../components/icon.js';
import { Age } from '../../components/text/relative-time.js';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { formatCount, formatRate } from '../../format/number.js';
import { problemLine } from '../../format/problem.js';
import { visibleName, visibleText } from '../../format/untrusted-text.js';
import { historyText } from '../../history/history-text.js';
import { describeRange } from '../../history/time-range.js';
import { useKeepRange, useTimeRange } from '../../history/use-time-range.js';
import { useStableRows } from '../../live/stable-rows.js';
import { queueHref } from '../queue/queue-href.js';
import { PauseButton, QueueMenu } from './queue-actions.js';
import type { QueueOrder } from './queue-order.js';
import styles from './queue-table.module.css';
import { QueueTableHead } from './queue-table-head.js';
import { queuesText } from './queues-text.js';

interface QueueTableProps {
  readonly response: QueuesResponse;
  /** Makes the columns sortable. */
  readonly order?: QueueOrder;
  /** Changes when the response is that of another search, order or page. */
  readonly listKey?: string;
  /** Pass `false` if the page already lists the problems and pauses. */
  readonly showStatus?: boolean;
}

/** Rows keep their places while the pointer is on a link or button, so that a click cannot reach another queue. */
export default function QueueTable({ response, order, listKey = '', showStatus = true }: QueueTableProps) {
  const [isAiming, setIsAiming] = useState(false);
  const { rows } = useStableRows(
    listKey,
    response.queues.map((queue) => ({ id: queue.name, queue })),
    isAiming,
  );
  return (
    <div className={table.frame}>
      <table className={classNames(table.table, table.figures, styles.queues)} aria-label={queuesText.title}>
        <QueueTableHead order={order} showStatus={showStatus} />
        <tbody
          onPointerMove={({ target }) => setIsAiming((target as Element).closest('a, button') !== null)}
          onPointerLeave={() => setIsAiming(false)}
        >
          {rows.map(({ id, queue }) => (
            <Row key={id} queue={queue} nowMs={response.serverTimeMs} showStatus={showStatus} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface RowProps {
  readonly queue: QueueRow;
  readonly nowMs: number;
  readonly showStatus: boolean;
}

function Row({ queue, nowMs, showStatus }: RowProps) {
  const keepRange = useKeepRange();
  const { history } = queue;
  const address = encodeURIComponent(queue.name);
  const jobs = (state: Exclude<JobState, 'scheduled'> | 'retrying' | 'upcoming') =>
    `/jobs?state=${state}&queue=${address}`;
  // The number of retrying jobs can be an estimate.
  return (
    <tr>
      <th scope="row" className={styles.name}>
        <Link href={keepRange(queueHref(queue.name))} className={styles.queue}>
          <TwoLineText text={queue.name} />
        </Link>
      </th>
      {showStatus && <Status queue={queue} nowMs={nowMs} />}
      <Count value={queue.counts.ready} href={jobs('ready')} />
      <Count value={queue.counts.leased} href={jobs('leased')} className={styles.running} />
      <Count value={queue.retrying} href={jobs('retrying')} className={styles.roomy} />
      <Count value={countIn(queue, 'upcoming')} href={jobs('upcoming')} className={styles.wide} />
      <Count
        value={queue.counts.dead}
        href={`/dead?queue=${address}`}
        className={queue.counts.dead > 0 ? styles.dead : undefined}
      />
      {/* Not a link, because retention deletes jobs that the history still counts. */}
      <td className={classNames(table.number, styles.widest, !history?.completed && table.muted)}>
        {history ? formatCount(history.completed) : '–'}
      </td>
      <td className={classNames(table.number, styles.oldest, queue.oldestReadyAtMs === undefined && table.muted)}>
        {queue.oldestReadyAtMs === undefined ? '–' : <Age atMs={queue.oldestReadyAtMs} />}
      </td>
      <td className={classNames(table.number, styles.rate)}>
        <RateText rates={queue.rates} />
      </td>
      <td className={styles.spark}>{history?.trend.some(Boolean) && <Trend history={history} />}</td>
      <td className={styles.actions}>
        <div className={styles.buttons}>
          <PauseButton queue={queue} />
          <QueueMenu queue={queue} />
        </div>
      </td>
    </tr>
  );
}

/** The tooltips describe the problem, and say who paused the queue, until when and why. */
function Status({ queue: { name, problem, paused, isUnchecked }, nowMs }: Pick<RowProps, 'queue' | 'nowMs'>) {
  const keepRange = useKeepRange();
  const isCritical = problem?.severity === 'critical';
  return (
    <td className={classNames(styles.status, table.muted)}>
      {problem !== undefined && (
        <Link href={keepRange(queueHref(name))} title={visibleText(problemLine(problem))}>
          <span className={classNames(styles.condition, isCritical ? styles.critical : styles.warning)}>
            <Icon name={isCritical ? 'dead' : 'warning'} size={13} />
            {queuesText.problem(problem.kind)}
          </span>
          <span className={styles.hidden}>, {problem.severity}</span>
        </Link>
      )}
      {isUnchecked && problem === undefined && paused === undefined && (
        <span className={styles.condition} title={queuesText.uncheckedHint}>
          {queuesText.unchecked}
        </span>
      )}
      {paused !== undefined && problem?.kind !== 'pausedQueue' && (
        <span className={styles.condition} title={visibleText(queuesText.pausedBy(paused, nowMs))}>
          <Icon name="pause" size={13} />
          {queuesText.paused}
        </span>
      )}
    </td>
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

function Trend({ history }: { readonly history: NonNullable<QueueRow['history']> }) {
  const { range } = useTimeRange();
  const label = `${visibleName(history.queue)}, ${describeRange(range)}: ${historyText.totals(history)}`;
  // The last step is incomplete, and would look like a fall in throughput.
  const values = (key: keyof HistoryCounts) =>
    history.trend.slice(history.trend.findIndex(Boolean), -1).map((point) => point?.[key] ?? null);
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

/** An idle queue is grey, so that colour marks the queues that are working. */
function RateText({ rates }: { readonly rates: QueueRates }) {
  const rate = (perSecond: number, className?: string) => (
    <span className={perSecond > 0 ? className : table.muted}>{formatRate(perSecond)}</span>
  );
  const dot = <span className={table.muted}> · </span>;
  return (
    <>
      {rate(rates.enqueuedPerSecond)}
      {dot}
      {rate(rates.completedPerSecond, styles.out)}
      {dot}
      {rate(rates.failedPerSecond, styles.failed)}
    </>
  );
}
