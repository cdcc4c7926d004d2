import type { FlowsResponse } from '@holdfast/contract';
import { Fragment, useRef, useState } from 'react';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import table from '../../../components/data/table.module.css';
import { TableHead } from '../../../components/data/table-head.js';
import { MiddleEllipsis } from '../../../components/text/middle-ellipsis.js';
import { Age } from '../../../components/text/relative-time.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { rowFocus } from '../../../keyboard/row-focus.js';
import { useShortcuts } from '../../../keyboard/shortcuts.js';
import { useStableRows } from '../../../live/stable-rows.js';
import { FailingJobRow } from '../../job-detail/failing-job.js';
import { FlowBadge } from '../flow-badge.js';
import { flowHref } from '../flow-href.js';
import { FlowProgress, progressInWords } from '../flow-progress.js';
import styles from './flow-table.module.css';
import { flowsText as text } from './flows-text.js';

type FlowRow = FlowsResponse['flows'][number];

const COLUMNS = ['state', 'name', 'kind', 'bar', 'jobs', 'created'] as const;

interface FlowTableProps {
  /** Changes with the filter and the page. */
  readonly listKey: string;
  readonly flows: readonly FlowRow[];
}

/** Rows stay in place while the pointer is over them, so that a new flow does not move the one being clicked. */
export function FlowTable({ listKey, flows }: FlowTableProps) {
  const element = useRef<HTMLTableElement>(null);
  const [isHovered, setHovered] = useState(false);
  const { rows } = useStableRows(listKey, flows, isHovered);
  const focus = rowFocus(element);
  useShortcuts({ j: () => focus.move(1), k: () => focus.move(-1) });
  return (
    <table ref={element} className={classNames(table.table, styles.table)} aria-label={text.title}>
      <TableHead columns={COLUMNS} labels={text.columns} styles={styles} />
      <tbody onPointerMove={() => setHovered(true)} onPointerLeave={() => setHovered(false)}>
        {rows.map((row) => (
          <Fragment key={row.id}>
            <Row row={row} />
            <FailingJobRow job={row.failing} />
          </Fragment>
        ))}
      </tbody>
    </table>
  );
}

function Row({ row }: { readonly row: FlowRow }) {
  const name = row.name ?? row.id;
  const progress = progressInWords(row.counts);
  return (
    <tr data-row={row.id}>
      <td className={styles.state}>
        <FlowBadge flow={row} />
      </td>
      <td className={styles.name} title={visibleText(name)}>
        <Link href={flowHref(row.id)} data-row-target="">
          <MiddleEllipsis text={name} />
        </Link>
      </td>
      <td className={classNames(styles.kind, table.muted)}>{row.sealByMs === undefined ? row.kind : text.unsealed}</td>
      <td className={styles.bar}>
        <FlowProgress counts={row.counts} />
      </td>
      <td className={styles.jobs} title={progress}>
        {progress}
      </td>
      <td className={styles.created}>
        <Age atMs={row.createdAtMs} /> {text.ago}
      </td>
    </tr>
  );
}
