import type { AttentionResponse } from '@holdfast/contract';
import { useState } from 'react';
import { Link } from 'wouter';
import { classNames } from '../../components/class-names.js';
import { Button } from '../../components/controls/button.js';
import { Icon } from '../../components/icon.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { visibleText } from '../../format/untrusted-text.js';
import { useServerNow } from '../../live/server-now.js';
import { type AttentionLine, attentionKey, attentionLine } from './attention-line.js';
import styles from './overview.module.css';
import { overviewText } from './overview-text.js';

/** More alerts than this would push the queue table off the screen. */
const AT_FIRST = 6;

interface AttentionListProps {
  /** `undefined` until the first response. */
  readonly answer: AttentionResponse | undefined;
  readonly failed: boolean;
}

export function AttentionList({ answer, failed }: AttentionListProps) {
  return (
    <section
      className={styles.attention}
      aria-label={overviewText.attention}
      aria-busy={answer === undefined && !failed}
    >
      {/* Shown even with cached data, which may no longer be accurate. */}
      {failed && <p className={styles.quiet}>{overviewText.attentionUnknown}</p>}
      {answer === undefined
        ? !failed && <p className={styles.quiet}>{overviewText.attentionLoading}</p>
        : answer.items.length > 0 && <AttentionLines answer={answer} />}
      {answer?.items.length === 0 && !failed && (
        <p className={styles.quiet}>
          <Icon name="completed" size={14} />
          {overviewText.quiet}
        </p>
      )}
    </section>
  );
}

function AttentionLines({ answer: { items, total } }: { readonly answer: AttentionResponse }) {
  const [all, setAll] = useState(false);
  const nowMs = useServerNow();
  const shown = all ? items : items.slice(0, AT_FIRST);
  return (
    <>
      <ul>
        {shown.map((item) => (
          <li key={attentionKey(item)}>
            <OneLine line={attentionLine(item, nowMs)} />
          </li>
        ))}
      </ul>
      {shown.length < items.length ? (
        <Button look="quiet" size="small" onClick={() => setAll(true)}>
          {overviewText.moreAttention(items.length - shown.length)}
        </Button>
      ) : (
        total > items.length && <p className={styles.quiet}>{overviewText.attentionNotListed(total - items.length)}</p>
      )}
    </>
  );
}

function OneLine({ line }: { readonly line: AttentionLine }) {
  return (
    <Link href={line.href} className={classNames(styles.line, styles[line.tone])} title={visibleText(line.text)}>
      <Icon name="warning" size={14} />
      <span className={styles.words}>
        <VisibleText text={line.text} />
      </span>
      <Icon name="next" size={12} />
    </Link>
  );
}
