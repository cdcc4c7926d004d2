import { useRef } from 'react';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import { displayState, StateBadge } from '../../../components/data/state-badge.js';
import table from '../../../components/data/table.module.css';
import { TableHead } from '../../../components/data/table-head.js';
import { TwoLineText } from '../../../components/text/two-line-text.js';
import { rowFocus } from '../../../keyboard/row-focus.js';
import { useShortcuts } from '../../../keyboard/shortcuts.js';
import { useOpenJob } from '../../job-detail/open-job.js';
import { flowText as text } from './flow-text.js';
import type { ShownMember } from './member-states.js';
import styles from './member-table.module.css';

const COLUMNS = ['key', 'state', 'job', 'after', 'error'] as const;
const DEPENDENCIES_SHOWN = 5;

export function MemberTable({ rows }: { readonly rows: readonly ShownMember[] }) {
  const element = useRef<HTMLTableElement>(null);
  const focus = rowFocus(element);
  const { openId, hrefOf } = useOpenJob();
  useShortcuts({ j: () => focus.move(1, openId), k: () => focus.move(-1, openId) });
  return (
    <table ref={element} className={classNames(table.table, styles.table)} aria-label={text.table}>
      <TableHead columns={COLUMNS} labels={text.columns} styles={styles} />
      <tbody>
        {rows.map((row) => (
          <tr key={row.key} data-row={row.jobId} className={classNames(row.jobId === openId && styles.open)}>
            <td className={styles.key}>
              <Link href={hrefOf(row.jobId)} data-row-target="">
                <TwoLineText text={row.key} />
              </Link>
            </td>
            <td className={styles.state}>
              <StateBadge state={displayState(row)} />
            </td>
            <td className={classNames(styles.job, table.muted)}>
              <TwoLineText text={text.jobInQueue(row)} />
            </td>
            <td className={styles.after}>
              <TwoLineText text={dependenciesOf(row)} />
            </td>
            <td className={styles.error}>
              <TwoLineText text={errorOf(row)} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function dependenciesOf({ after, ifFailed }: ShownMember): string {
  const hidden = after.length - DEPENDENCIES_SHOWN;
  const keys = after.slice(0, DEPENDENCIES_SHOWN).join(', ') + (hidden > 0 ? text.more(hidden) : '');
  return ifFailed === 'run' && after.length > 0 ? keys + text.runsAnyway : keys;
}

function errorOf({ cause, failing, error = failing?.error }: ShownMember): string {
  if (cause !== undefined) return text.endedBy(cause);
  return error === undefined ? '' : `${error.class}: ${error.message}`;
}
