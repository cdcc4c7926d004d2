import type { LeaseExpiry } from '@holdfast/contract';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { MiddleEllipsis } from '../../components/text/middle-ellipsis.js';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { formatCount } from '../../format/number.js';
import { visibleText } from '../../format/untrusted-text.js';
import { Panel } from '../queue/panel.js';
import styles from './leases.module.css';
import { leasesText } from './leases-text.js';

const SHOWN_MAX = 8;
const columns = leasesText.byColumns;

/** Lease expiries by worker and queue, highest count first. */
export function ExpiriesByWorker({ expiries }: { readonly expiries: readonly LeaseExpiry[] }) {
  const counts = new Map<string, { worker: string; queue: string; count: number }>();
  for (const { worker, queue } of expiries) {
    const key = JSON.stringify([worker, queue]);
    counts.set(key, { worker, queue, count: (counts.get(key)?.count ?? 0) + 1 });
  }
  const most = [...counts.values()].toSorted((a, b) => b.count - a.count).slice(0, SHOWN_MAX);
  return (
    <Panel title={leasesText.by} note={leasesText.byNote(expiries.length)}>
      <table className={table.table} aria-label={leasesText.by}>
        <thead>
          <tr>
            <th scope="col">{columns.worker}</th>
            <th scope="col">{columns.queue}</th>
            <th scope="col" className={classNames(styles.small, table.number)}>
              {columns.count}
            </th>
          </tr>
        </thead>
        <tbody>
          {most.map(({ worker, queue, count }) => (
            <tr key={JSON.stringify([worker, queue])}>
              <td className={table.mono} title={visibleText(worker)}>
                <MiddleEllipsis text={worker} />
              </td>
              <td className={table.muted}>
                <TwoLineText text={queue} />
              </td>
              <td className={table.number}>{formatCount(count)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Panel>
  );
}
