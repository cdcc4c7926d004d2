import type { JobResponse } from '@holdfast/contract';
import { VisibleText } from '../../components/text/visible-text.js';
import styles from './job-panel.module.css';
import { Timestamp } from './job-properties.js';
import { jobText } from './job-text.js';

export function UnreadMessages({ messages }: { readonly messages: NonNullable<JobResponse['unreadMessages']> }) {
  return (
    <section className={styles.section} aria-label={jobText.unread}>
      <h3>{jobText.unread}</h3>
      <p>{jobText.unreadNote}</p>
      <ul>
        {messages.map(({ name, atMs }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: messages have no id, and the items have no state.
          <li key={index}>
            <code>
              <VisibleText text={name} />
            </code>{' '}
            · <Timestamp atMs={atMs} />
          </li>
        ))}
      </ul>
    </section>
  );
}
