import type { JobFilter, JobRow, JobsResponse } from '@holdfast/contract';
import type { CSSProperties, MouseEvent, ReactNode } from 'react';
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
  return (
    <table
      className={classNames(table.table, styles.jobs, hasSuspended && styles.wideState, dimmed && styles.dimmed)}
      style={textLengthsOf(rows)}
      aria-label={label}
    >
      <thead>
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

/** The style sheet sizes the job, queue and group columns by their longest text. */
function textLengthsOf(rows: readonly JobRow[]): CSSProperties & Record<`--${string}`, number> {
  return {
    '--job-length': Math.max(...rows.map(({ name, id }) => name.length + id.length)),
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
