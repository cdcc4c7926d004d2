import type { JobFilter, JobRow, JobsResponse } from '@holdfast/contract';
import type { CSSProperties, MouseEvent, ReactNode } from 'react';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import table from '../../../components/data/table.module.css';
import { Icon } from '../../../components/icon.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { jobsText } from '../jobs-text.js';
import { columnClass, JobCell } from './job-cell.js';
import { type JobColumn, useJobColumns } from './job-columns.js';
import { JobLine } from './job-line.js';
import styles from './job-table.module.css';
import { withReadableValuesFirst } from './readable-values.js';

/** Makes the heading of the durations a link that turns the order by slowest on or off. */
export interface SlowestLink {
  readonly isSorted: boolean;
  readonly href: string;
}

interface JobTableProps {
  readonly rows: JobsResponse['rows'];
  /** The rows highlight the text that this filter searches for. */
  readonly filter: JobFilter | undefined;
  /** IDs of jobs that have left the list but are still shown. */
  readonly removed: ReadonlySet<string>;
  readonly showState: boolean;
  readonly bySlowest?: SlowestLink | undefined;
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
  const { columns, ...lineParts } = useJobColumns({
    state: props.showState,
    queue: filter?.queue === undefined,
    group: filter?.group === undefined && rows.some(({ group }) => group !== undefined),
  });
  return (
    <table
      className={classNames(table.table, styles.jobs, dimmed && styles.dimmed)}
      style={columnSizesOf(rows, columns.length)}
      aria-label={label}
    >
      <thead>
        <tr>
          {selection !== undefined && <th className={styles.check}>{selection.head}</th>}
          {columns.map((column) => (
            <ColumnHead key={column} column={column} link={column === 'duration' ? props.bySlowest : undefined} />
          ))}
        </tr>
      </thead>
      <tbody>
        {withReadableValuesFirst(rows).map((row) => (
          <tr
            key={row.id}
            data-row={row.id}
            className={classNames(
              row.id === openId && styles.open,
              selection?.has(row.id) && styles.selected,
              lineParts.showStatus && row.lastError !== undefined && styles.failing,
            )}
            onClick={(event) => opensRow(event) && onOpen(row.id)}
          >
            {selection !== undefined && <td className={styles.check}>{selection.cell(row)}</td>}
            {columns.map((column) =>
              column === 'job' ? (
                <td key={column} className={styles.job}>
                  <JobLink row={row} href={props.hrefOf(row.id)} open={row.id === openId} onOpen={onOpen} />
                  <JobLine row={row} filter={filter} {...lineParts} />
                </td>
              ) : (
                <JobCell key={column} column={column} row={row} removed={props.removed.has(row.id)} />
              ),
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function ColumnHead({ column, link }: { readonly column: JobColumn; readonly link: SlowestLink | undefined }) {
  return (
    <th scope="col" className={columnClass(column)} aria-sort={link?.isSorted ? 'descending' : undefined}>
      {link === undefined ? (
        <span>{jobsText.columns[column]}</span>
      ) : (
        <Link href={link.href} className={styles.sort}>
          {jobsText.columns[column]}
          {link.isSorted && <Icon name="down" size={10} />}
        </Link>
      )}
    </th>
  );
}

/** The style sheet sizes the table by its columns, and the queue and group columns by their longest text. */
function columnSizesOf(rows: readonly JobRow[], columns: number): CSSProperties & Record<`--${string}`, number> {
  return {
    '--columns': columns,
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
      title={visibleText(`${row.name} ${row.id}`)}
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
