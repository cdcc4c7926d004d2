import type { LeasesResponse } from '@holdfast/contract';
import { StatusBadge } from '../../components/data/status-badge.js';
import { Age } from '../../components/text/relative-time.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { Panel, useFirstRows } from '../queue/panel.js';
import styles from './leases.module.css';
import { leasesText } from './leases-text.js';

type Expiry = LeasesResponse['expiries'][number];

/** One sentence for each process and cause, latest first. */
export function ExpiryCauses({ expiries }: Pick<LeasesResponse, 'expiries'>) {
  const groups = new Map<string, [Expiry, ...Expiry[]]>();
  for (const expiry of expiries) {
    const key = `${expiry.cause} ${expiry.process}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [expiry]);
    else group.push(expiry);
  }
  const { rows, more } = useFirstRows([...groups]);
  return (
    <Panel title={leasesText.expiries} note={leasesText.expiriesNote}>
      <ul>
        {rows.map(([key, group]) => {
          const [{ cause = 'notRenewed', worker, process = worker, atMs }] = group;
          const { label, advice } = leasesText.cause[cause];
          return (
            <li key={key} className={styles.cause}>
              <StatusBadge tone={cause === 'processEnded' ? 'critical' : 'warning'} label={label} />
              <div>
                <strong>
                  <VisibleText text={process} />
                </strong>{' '}
                <VisibleText text={leasesText.lost(group)} />
                <p className={styles.muted}>{advice}</p>
              </div>
              <span className={styles.muted}>
                <Age atMs={atMs} /> {leasesText.ago}
              </span>
            </li>
          );
        })}
      </ul>
      {more}
    </Panel>
  );
}
