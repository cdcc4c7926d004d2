import type { DeadGroup } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatCount } from '../../format/number.js';
import { Timestamp } from '../job-detail/job-properties.js';
import { useOpenJob } from '../job-detail/open-job.js';
import styles from './dead-groups.module.css';
import { deadText } from './dead-text.js';

export function DeadGroupDetails({ group }: { readonly group: DeadGroup }) {
  const { hrefOf } = useOpenJob();
  return (
    <dl className={styles.properties}>
      {group.count > 1 && group.message !== '' && (
        <Property label={deadText.pattern}>
          <VisibleText text={group.message} />
        </Property>
      )}
      <Property label={deadText.since}>
        <Timestamp atMs={group.firstDeadAtMs} />
      </Property>
      <Property label={deadText.until}>
        <Timestamp atMs={group.lastDeadAtMs} />
      </Property>
      <Property label={deadText.names}>
        {group.names.map(({ name, count }, index) => (
          <span key={name}>
            {index > 0 && ', '}
            <VisibleText text={name} /> {formatCount(count)}
          </span>
        ))}
      </Property>
      {group.samples.length > 0 && (
        <Property label={deadText.samples}>
          {group.samples.map((id) => (
            <Link key={id} href={hrefOf(id)} className={styles.sample}>
              <code>
                <VisibleText text={id} />
              </code>
            </Link>
          ))}
        </Property>
      )}
    </dl>
  );
}

function Property({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <div className={styles.property}>
      <dt>{label}</dt>
      <dd>{children}</dd>
    </div>
  );
}
