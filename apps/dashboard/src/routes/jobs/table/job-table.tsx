import type { JobFilter, JobRow, JobsResponse } from '@holdfast/contract';
import { type CSSProperties, type MouseEvent, type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import table from '../../../components/data/table.module.css';
import { VisibleText } from '../../../components/text/visible-text.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { jobsText } from '../jobs-text.js';
import { columnClass, JobCell } from './job-cell.js';
import { useJobColumns } from './job-columns.js';
import styles from './job-table.module.css';
import { PayloadSummary, withDistinctValuesFirst } from './payload-summary.js';

/** Fits an error's class and the first words of its message. */
const MIN_ERROR_PIXELS = 240;

interface JobTableProps {
  readonly rows: JobsResponse['rows'];
  /** The rows highlight the text that this filter searches for. */
  readonly filter: JobFilter | undefined;
  /** IDs of jobs that have left the list but are still shown. */
  readonly removed: ReadonlySet<string>;
  readonly showState: boolean;
  readonly label: string;
  readonly openId: string | undefined;
  readonly hrefOf: (id: string) => string;
  readonly onOpen: (id: string) => void;
  readonly dimmed: boolean;
  /** The checkbox column, for lists that support selection. */
  readonly selection?: {
    readonly head: ReactNode;
    readonly cell: (row: JobRow) => ReactNode;
    has(id: string): boolean;
  };
}

/** One row per job. Clicking a row opens the job. Keyboard users use the link in the job column. */
export function JobTable(props: JobTableProps) {
  const { rows, filter, label, openId, onOpen, dimmed, selection } = props;
  const hasSuspended = rows.some(({ suspended }) => suspended);
  const chosen = useJobColumns({ state: props.showState, group: rows.some(({ group }) => group !== undefined) });
  const columns = chosen.filter((column) => column !== 'preview');
  const jobPixels = Math.max(132, ...rows.map(({ name, id }) => (name.length + id.length) * 7.5 + 32));
  const { head, isErrorBelow } = useErrorPlacement(columns.includes('error'), jobPixels);
  return (
    <table
      className={classNames(table.table, styles.jobs, hasSuspended && styles.wideState, dimmed && styles.dimmed)}
      style={columnSizesOf(rows, jobPixels)}
      data-error={isErrorBelow ? 'below' : 'beside'}
      aria-label={label}
    >
      <thead ref={head}>
        <tr>
          {selection !== undefined && <th className={styles.check}>{selection.head}</th>}
          {columns.map((column) => (
            <th key={column} scope="col" className={columnClass(column)}>
              {column === 'job' && chosen.includes('preview') ? jobsText.jobAndPayload : jobsText.columns[column]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {withDistinctValuesFirst(rows).map((row) => (
          <tr
            key={row.id}
            data-row={row.id}
            className={classNames(row.id === openId && styles.open, selection?.has(row.id) && styles.selected)}
            onClick={(event) => opensRow(event) && onOpen(row.id)}
          >
            {selection !== undefined && <td className={styles.check}>{selection.cell(row)}</td>}
            {columns.map((column) =>
              column === 'job' ? (
                <td key={column} className={styles.job} title={visibleText(`${row.name} ${row.id}`)}>
                  <JobLink row={row} href={props.hrefOf(row.id)} open={row.id === openId} onOpen={onOpen} />
                  {chosen.includes('preview') && <PayloadSummary row={row} filter={filter} />}
                </td>
              ) : (
                <JobCell key={column} column={column} row={row} filter={filter} removed={props.removed.has(row.id)} />
              ),
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/**
 * Errors move to a line of their own if their column would be too narrow. That depends on the names and the chosen
 * columns, which a container query cannot see. The job and error columns have the same total width in both layouts.
 */
function useErrorPlacement(hasColumn: boolean, jobPixels: number) {
  const head = useRef<HTMLTableSectionElement>(null);
  const [isErrorBelow, setErrorBelow] = useState(false);
  useLayoutEffect(() => {
    if (!hasColumn || head.current === null) return undefined;
    const cells = [...head.current.querySelectorAll(`.${styles.job}, .${styles.error}`)];
    const measure = () => {
      const total = cells.reduce((sum, cell) => sum + cell.getBoundingClientRect().width, 0);
      setErrorBelow(total - jobPixels < MIN_ERROR_PIXELS);
    };
    measure();
    const observer = new ResizeObserver(measure);
    for (const cell of cells) observer.observe(cell);
    return () => observer.disconnect();
  }, [hasColumn, jobPixels]);
  return { head, isErrorBelow };
}

/** The style sheet sizes the job, queue and group columns by their longest text. */
function columnSizesOf(rows: readonly JobRow[], jobPixels: number): CSSProperties & Record<`--${string}`, number> {
  return {
    '--job-pixels': jobPixels,
    '--group-length': Math.max(...rows.map(({ group = '' }) => group.length)),
    '--queue-length': Math.max(...rows.map(({ queue }) => queue.length)),
  };
}

/** Clicks on a control in the row, and clicks that end a text selection, do not open the job. */
function opensRow(event: MouseEvent<HTMLElement>): boolean {
  const onControl = event.target instanceof Element && event.target.closest('a, button, input, label') !== null;
  return !onControl && window.getSelection()?.isCollapsed !== false;
}

interface JobLinkProps {
  readonly row: JobRow;
  readonly href: string;
  readonly open: boolean;
  readonly onOpen: (id: string) => void;
}

function JobLink({ row, href, open, onOpen }: JobLinkProps) {
  const openHere = (event: MouseEvent) => {
    event.preventDefault();
    onOpen(row.id);
  };
  return (
    <Link
      href={href}
      data-row-target=""
      aria-current={open ? 'true' : undefined}
      className={styles.link}
      onClick={openHere}
    >
      <span className={styles.name}>
        <VisibleText text={row.name} />
      </span>
      <span className={styles.id}>
        <VisibleText text={row.id} />
      </span>
    </Link>
  );
}
