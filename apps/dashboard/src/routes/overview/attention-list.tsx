import type { AttentionItem, AttentionResponse } from '@holdfast/contract';
import { useState } from 'react';
import { Link } from 'wouter';
import { classNames } from '../../components/class-names.js';
import { Button } from '../../components/controls/button.js';
import { Icon } from '../../components/icon.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { visibleText } from '../../format/untrusted-text.js';
import { useKeepRange } from '../../history/use-time-range.js';
import styles from './overview.module.css';
import { overviewText } from './overview-text.js';

/** More alerts than this would push the queue table off the screen. */
const INITIAL_ITEMS = 6;

interface AttentionListProps {
  /** `undefined` until the first response. */
  readonly response: AttentionResponse | undefined;
  readonly failed: boolean;
}

export function AttentionList({ response, failed }: AttentionListProps) {
  return (
    <section
      className={styles.attention}
      aria-label={overviewText.attention}
      aria-busy={response === undefined && !failed}
    >
      {/* Shown even with cached data, which may no longer be accurate. */}
      {failed && <p className={styles.quiet}>{overviewText.attentionUnknown}</p>}
      {response === undefined
        ? !failed && <p className={styles.quiet}>{overviewText.attentionLoading}</p>
        : response.items.length > 0 && <AttentionLines response={response} />}
      {response?.items.length === 0 && !failed && (
        <p className={styles.quiet}>
          <Icon name="completed" size={14} />
          {overviewText.quiet}
        </p>
      )}
    </section>
  );
}

function AttentionLines({ response: { items, total } }: { readonly response: AttentionResponse }) {
  const [all, setAll] = useState(false);
  const shown = all ? items : items.slice(0, INITIAL_ITEMS);
  return (
    <>
      <ul>
        {shown.map((item) => (
          <li key={item.id}>
            <OneLine line={item} />
          </li>
        ))}
      </ul>
      {shown.length < items.length ? (
        <Button variant="quiet" size="small" onClick={() => setAll(true)}>
          {overviewText.moreAttention(items.length - shown.length)}
        </Button>
      ) : (
        total > items.length && <p className={styles.quiet}>{overviewText.attentionNotListed(total - items.length)}</p>
      )}
    </>
  );
}

function OneLine({ line }: { readonly line: AttentionItem }) {
  const keepRange = useKeepRange();
  return (
    <Link
      href={keepRange(line.path)}
      className={classNames(styles.line, styles[line.tone])}
      title={visibleText(line.text)}
    >
      <Icon name="warning" size={14} />
      <span className={styles.words}>
        <VisibleText text={line.text} />
      </span>
      <Icon name="next" size={12} />
    </Link>
  );
}
