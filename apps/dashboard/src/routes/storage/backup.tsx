import type { StoreHealth } from '@holdfast/contract';
import { Banner } from '../../components/feedback/banner.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { Timestamp } from '../job-detail/job-properties.js';
import { Property } from './compaction.js';
import styles from './storage.module.css';
import { storageText } from './storage-text.js';

const text = storageText.backup;

export function Backup({ health: { backup, failingTasks } }: { readonly health: StoreHealth }) {
  if (backup === undefined) return null;
  const failure = failingTasks?.find(({ task }) => task === 'backup');
  const timeOf = (atMs: number | undefined) => (atMs ? <Timestamp atMs={atMs} /> : text.notYet);
  return (
    <section className={styles.backup} aria-label={text.title}>
      <h2>{text.title}</h2>
      {failure !== undefined && (
        <Banner tone="danger" title={text.failing}>
          <VisibleText text={failure.message} />
        </Banner>
      )}
      <dl className={styles.properties}>
        <Property label={text.to} value={<VisibleText text={backup.to} />} />
        <Property label={text.latest} value={timeOf(backup.copiedAtMs)} />
        <Property label={text.oldest} value={timeOf(backup.oldestAtMs)} />
      </dl>
    </section>
  );
}
