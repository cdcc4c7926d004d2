import type { ImportReport } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { Banner } from '../../components/feedback/banner.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { visibleName, visibleText } from '../../format/untrusted-text.js';
import form from '../actions/action-form.module.css';
import { importText, skipsIn } from './import-text.js';
import styles from './job-files.module.css';

/** What an import would do, or why it cannot start. */
export function ImportPreview({ report }: { readonly report: ImportReport }) {
  if (report.status === 'invalid') {
    return (
      <>
        <Banner tone="danger" title={importText.invalid(report)} />
        <Rows label={importText.errors}>
          {report.errors.map(({ line, message }) => (
            <Row key={line} term={importText.line(line)} text={message} />
          ))}
        </Rows>
      </>
    );
  }
  const skips = skipsIn(report);
  return (
    <>
      {report.warnings && <Banner tone="caution" title={visibleText(report.warnings.join(' '))} />}
      {report.created > 0 && <p className={form.scope}>{importText.summary(report.created)}</p>}
      {skips.length > 0 && (
        <Rows label={importText.skipped}>
          {skips.map(({ jobs, reason }) => (
            <Row key={reason} term={importText.skippedJobs(jobs)} text={reason} />
          ))}
        </Rows>
      )}
      {report.queues.length > 0 && (
        <Rows label={importText.queues}>
          {report.queues.map(({ queue, jobs, isNew }) => (
            <Row key={queue} term={visibleName(queue)} text={importText.queueJobs(jobs, isNew)} />
          ))}
        </Rows>
      )}
    </>
  );
}

function Rows({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <section className={styles.rows} aria-label={label} tabIndex={0}>
      <dl>{children}</dl>
    </section>
  );
}

function Row({ term, text }: { readonly term: string; readonly text: string }) {
  return (
    <>
      <dt>
        <VisibleText text={term} />
      </dt>
      <dd>
        <VisibleText text={text} />
      </dd>
    </>
  );
}
