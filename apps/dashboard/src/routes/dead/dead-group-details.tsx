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
    <dl className={styles.facts}>
      {group.message !== '' && (
        <Fact label={deadText.pattern}>
          <VisibleText text={group.message} />
        </Fact>
      )}
      <Fact label={deadText.since}>
        <Timestamp atMs={group.firstDeadAtMs} />
      </Fact>
      <Fact label={deadText.until}>
        <Timestamp atMs={group.lastDeadAtMs} />
      </Fact>
      <Fact label={deadText.names}>
        {group.names.map(({ name, count }, index) => (
          <span key={name}>
            {index > 0 && ', '}
            <VisibleText text={name} /> {formatCount(count)}
          </span>
        ))}
      </Fact>
      {group.samples.length > 0 && (
        <Fact label={deadText.samples}>
          {group.samples.map((id) => (
            <Link key={id} href={hrefOf(id)} className={styles.sample}>
              <code>
                <VisibleText text={id} />
              </code>
            </Link>
          ))}
        </Fact>
      )}
    </dl>
  );
}

function Fact({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <div className={styles.fact}>
      <dt>{label}</dt>
      <dd>{children}</dd>
    </div>
  );
}
