import type { LeasesResponse, LostLease } from '@holdfast/contract';
import { StatusBadge } from '../../components/data/status-badge.js';
import { Age } from '../../components/text/relative-time.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { Panel, useFirstRows } from '../queue/panel.js';
import styles from './leases.module.css';
import { leasesText } from './leases-text.js';

/** A store notices a crash within this time, unless nothing is running or the lease must expire first. */
const PROMPT_MS = 20_000;

/** One sentence for each process and cause, latest first. */
export function ExpiryCauses({ expiries, moreExpiries }: Pick<LeasesResponse, 'expiries' | 'moreExpiries'>) {
  const groups = new Map<string, [LostLease, ...LostLease[]]>();
  for (const expiry of expiries) {
    const key = `${expiry.cause} ${expiry.process}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [expiry]);
    else group.push(expiry);
  }
  const { rows, more } = useFirstRows([...groups]);
  return (
    <Panel
      title={leasesText.expiries}
      note={[leasesText.expiriesNote, moreExpiries && leasesText.moreExpiries].filter(Boolean).join(' ')}
    >
      <ul>
        {rows.map(([key, group]) => {
          const [{ cause = 'notRenewed', process, atMs, noticedAtMs }] = group;
          const { label, advice } = leasesText.cause[cause];
          return (
            <li key={key} className={styles.cause}>
              <StatusBadge tone={cause === 'processEnded' ? 'critical' : 'warning'} label={label} />
              <div className={styles.loss}>
                <strong>
                  <VisibleText text={process} />
                </strong>{' '}
                <VisibleText text={leasesText.lost(group, moreExpiries)} />
                <p className={styles.muted}>{advice}</p>
              </div>
              <div className={styles.times}>
                {leasesText.lastSeen} <Age atMs={atMs} /> {leasesText.ago}
                {noticedAtMs - atMs >= PROMPT_MS && <p>{leasesText.noticed(noticedAtMs - atMs)}</p>}
              </div>
            </li>
          );
        })}
      </ul>
      {more}
    </Panel>
  );
}
