import type { ScheduleRow, ShownTickOutcome } from '@holdfast/contract';
import { Fragment, useMemo, useRef } from 'react';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import table from '../../../components/data/table.module.css';
import { TableHead } from '../../../components/data/table-head.js';
import { MiddleEllipsis } from '../../../components/text/middle-ellipsis.js';
import { Age, Until } from '../../../components/text/relative-time.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { escapeOuterSpace, visibleName, visibleText } from '../../../format/untrusted-text.js';
import { rowFocus } from '../../../keyboard/row-focus.js';
import { useShortcuts } from '../../../keyboard/shortcuts.js';
import { FailingJobRow } from '../../job-detail/failing-job.js';
import { scheduleHref } from '../schedule-href.js';
import { OutcomeJobState, ScheduleBadge } from '../schedule-status.js';
import { timingInWords } from '../timing-text.js';
import styles from './schedules.module.css';
import { schedulesText as text } from './schedules-text.js';

const COLUMNS = ['key', 'queue', 'timing', 'status', 'next', 'last'] as const;

export function ScheduleTable({ rows }: { readonly rows: readonly ScheduleRow[] }) {
  const element = useRef<HTMLTableElement>(null);
  const focus = rowFocus(element);
  useShortcuts({ j: () => focus.move(1), k: () => focus.move(-1) });
  return (
    <table ref={element} className={classNames(table.table, styles.table)} aria-label={text.title}>
      <TableHead columns={COLUMNS} labels={text.columns} styles={styles} />
      <tbody>
        {rows.map((row) => (
          <Fragment key={scheduleHref(row)}>
            <Row row={row} />
            <FailingJobRow job={row.failing} />
          </Fragment>
        ))}
      </tbody>
    </table>
  );
}

function Row({ row }: { readonly row: ScheduleRow }) {
  const { timing, nextAtMs, lastOutcome } = row;
  const words = useMemo(() => timingInWords(timing), [timing]);
  const zone = timing.cron === undefined ? '' : ` (${timing.zone ?? 'UTC'})`;
  return (
    <tr data-row={scheduleHref(row)}>
      <td className={styles.key} title={visibleText(row.key)}>
        <Link href={scheduleHref(row)} data-row-target="">
          <MiddleEllipsis text={row.key} />
        </Link>
      </td>
      <td className={styles.queue} title={visibleName(row.queue)}>
        <VisibleText text={escapeOuterSpace(row.queue)} />
      </td>
      <td className={styles.timing} title={visibleText(words + zone)}>
        <VisibleText text={words} />
        <span className={table.muted}>{visibleText(zone)}</span>
      </td>
      <td className={styles.status}>
        <ScheduleBadge schedule={row} />
      </td>
      <td className={styles.next}>
        {nextAtMs !== undefined && row.status === 'active' && <Until atMs={nextAtMs} due={text.due} />}
      </td>
      <td className={styles.last}>{lastOutcome !== undefined && <LastOutcome outcome={lastOutcome} />}</td>
    </tr>
  );
}

function LastOutcome({ outcome }: { readonly outcome: ShownTickOutcome }) {
  const { kind } = outcome;
  return (
    <span className={styles.outcome}>
      <span>{kind === 'skipped' || kind === 'missed' ? text[kind] : <OutcomeJobState outcome={outcome} />}</span>
      <span className={table.muted}>
        <Age atMs={outcome.tickAtMs} /> {text.ago}
      </span>
    </span>
  );
}
