import type { LostLease } from '@holdfast/contract';
import { classNames } from '../../components/class-names.js';
import { StateBadge } from '../../components/data/state-badge.js';
import table from '../../components/data/table.module.css';
import { MiddleEllipsis } from '../../components/text/middle-ellipsis.js';
import { Age } from '../../components/text/relative-time.js';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { visibleText } from '../../format/untrusted-text.js';
import { useFirstRows } from '../queue/panel.js';
import { JobCell } from './job-cell.js';
import styles from './leases.module.css';
import { leasesText } from './leases-text.js';

const columns = leasesText.expiryColumns;

/** Lists lost leases, newest first. */
export function ExpiryTable({ expiries }: { readonly expiries: readonly LostLease[] }) {
  const { rows, more } = useFirstRows(expiries);
  return (
    <div className={table.frame}>
      <table className={classNames(table.table, styles.leases)} aria-label={leasesText.expiries}>
        <thead>
          <tr>
            <th scope="col" className={styles.when}>
              {columns.when}
            </th>
            <th scope="col">{columns.job}</th>
            <th scope="col" className={styles.queue}>
              {columns.queue}
            </th>
            <th scope="col" className={styles.worker}>
              {columns.worker}
            </th>
            <th scope="col" className={classNames(styles.small, styles.optional, table.number)}>
              {columns.attempt}
            </th>
            <th scope="col" className={classNames(styles.status, styles.optional)}>
              {columns.cause}
            </th>
            <th scope="col" className={styles.then}>
              {columns.next}
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map((expiry) => (
            <ExpiryRow key={`${expiry.id} ${expiry.attempt} ${expiry.noticedAtMs}`} expiry={expiry} />
          ))}
        </tbody>
      </table>
      {more}
    </div>
  );
}

function ExpiryRow({ expiry }: { readonly expiry: LostLease }) {
  return (
    <tr data-row={expiry.id}>
      <td className={styles.when}>
        <Age atMs={expiry.atMs} /> {leasesText.ago}
      </td>
      <td>
        <JobCell id={expiry.id} name={expiry.name} worker={expiry.worker} />
      </td>
      <td className={classNames(styles.queue, table.muted)}>
        <TwoLineText text={expiry.queue} />
      </td>
      <td className={classNames(styles.worker, table.mono)} title={visibleText(expiry.worker)}>
        <MiddleEllipsis text={expiry.worker} />
      </td>
      <td className={classNames(styles.optional, table.number)}>{expiry.attempt}</td>
      <td className={styles.optional}>{leasesText.cause[expiry.cause ?? 'notRenewed'].label}</td>
      <td className={styles.then}>
        <StateBadge state={leasesText.next[expiry.then]} />
      </td>
    </tr>
  );
}
