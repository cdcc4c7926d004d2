import type { HistoryEventsResponse } from '@holdfast/contract';
import { Link } from 'wouter';
import { MarkerSymbol } from '../charts/markers.js';
import type { Period } from '../charts/series.js';
import { Skeleton } from '../components/feedback/skeleton.js';
import { QueryBoundary } from '../errors/query-boundary.js';
import { formatClock, formatDay, isoTime } from '../format/time.js';
import { Panel, useFirstRows } from '../routes/queue/panel.js';
import { markersOf } from './event-markers.js';
import styles from './history.module.css';
import { historyText } from './history-text.js';
import { useHistoryEvents } from './use-history.js';
import { useTimeRange } from './use-time-range.js';

const text = historyText.incidents;
const MINUTE_MS = 60_000;
const CONTEXT_MS = 30 * MINUTE_MS;

/** What has happened, newest first. An alert that is still firing is left to the Overview's list of problems. */
export default function IncidentList() {
  return (
    <QueryBoundary query={useHistoryEvents()} loading={<Skeleton rows={2} label={text.loading} />}>
      {(response) => <Incidents response={response} />}
    </QueryBoundary>
  );
}

function Incidents({ response }: { readonly response: HistoryEventsResponse }) {
  const { hrefOf } = useTimeRange();
  const past = response.events.filter((event) => event.kind !== 'alert' || event.alert.clearedAtMs !== undefined);
  const { rows, more } = useFirstRows(markersOf(past));
  if (rows.length === 0) return <Panel title={text.title} note={text.empty} />;
  return (
    <Panel title={text.title} note={response.more ? `${text.note} ${text.truncated}` : text.note}>
      <ul>
        {rows.map(({ key, atMs, kind, title, detail }) => (
          <li key={key} className={styles.incident}>
            <MarkerSymbol kind={kind} />
            <Link href={hrefOf(periodAround(atMs, response.serverTimeMs))} onClick={scrollToCharts}>
              <time dateTime={isoTime(atMs)}>
                {formatDay(atMs)}, {formatClock(atMs)}
              </time>
            </Link>
            <p>
              {title} <span className={styles.detail}>{detail}</span>
            </p>
          </li>
        ))}
      </ul>
      {more}
    </Panel>
  );
}

function scrollToCharts(): void {
  document.querySelector('h1')?.scrollIntoView({ block: 'end' });
}

function periodAround(atMs: number, nowMs: number): Period {
  const nextMinute = (ms: number) => Math.ceil(ms / MINUTE_MS) * MINUTE_MS;
  return { fromMs: nextMinute(atMs - CONTEXT_MS), toMs: nextMinute(Math.min(nowMs, atMs + CONTEXT_MS)) };
}
