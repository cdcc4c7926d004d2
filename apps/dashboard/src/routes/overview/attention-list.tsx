import type { AttentionItem, AttentionResponse } from '@holdfast/contract';
import { useState } from 'react';
import { Link } from 'wouter';
import { Button } from '../../components/controls/button.js';
import { StatusBadge } from '../../components/data/status-badge.js';
import { Icon } from '../../components/icon.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { withoutPlaceholders } from '../../format/error-pattern.js';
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
        : response.items.length > 0 && <AttentionLines {...response} />}
      {response?.unexaminedQueues && (
        <p className={styles.quiet}>{overviewText.unexamined(response.unexaminedQueues)}</p>
      )}
      {response?.items.length === 0 && !response.unexaminedQueues && !failed && (
        <p className={styles.quiet}>
          <Icon name="completed" size={14} />
          {overviewText.quiet}
        </p>
      )}
    </section>
  );
}

/** The first problem of each kind is always shown, so that many of one kind cannot hide another. */
export function AttentionLines({
  items,
  problems: counts,
  total,
}: Pick<AttentionResponse, 'items' | 'problems' | 'total'>) {
  const [all, setAll] = useState(false);
  const problems = items.filter(({ partOf }) => !items.some(({ id }) => id === partOf));
  const isFirstOfKind = (item: AttentionItem) =>
    item.severity && problems.find(({ kind }) => kind === item.kind) === item;
  const shown = problems.filter((item, index) => all || index < INITIAL_ITEMS || isFirstOfKind(item));
  // The omitted items may all be parts of a problem that is listed.
  const unlisted = counts
    ? counts.critical + counts.warning - problems.filter(({ severity }) => severity).length
    : total - items.length;
  return (
    <>
      <ul>
        {shown.map((item) => (
          <Problem key={item.id} item={item} parts={items.filter(({ partOf }) => partOf === item.id)} />
        ))}
      </ul>
      {shown.length < problems.length ? (
        <Button variant="quiet" size="small" onClick={() => setAll(true)}>
          {overviewText.moreAttention(problems.length - shown.length)}
        </Button>
      ) : (
        unlisted > 0 && <p className={styles.quiet}>{overviewText.attentionNotListed(unlisted)}</p>
      )}
    </>
  );
}

function Problem({ item, parts }: { readonly item: AttentionItem; readonly parts: readonly AttentionItem[] }) {
  const { severity = 'notice' } = item;
  return (
    <li className={styles.item}>
      <StatusBadge tone={severity} label={overviewText.severities[severity]} />
      <ItemLink item={item} />
      {parts.length > 0 && (
        <details className={styles.parts}>
          <summary>{overviewText.related}</summary>
          {parts.map((part) => (
            <p key={part.id}>
              <ItemLink item={part} />
            </p>
          ))}
        </details>
      )}
    </li>
  );
}

function ItemLink({ item }: { readonly item: AttentionItem }) {
  const text = withoutPlaceholders(item.text);
  const keepRange = useKeepRange();
  return (
    <Link href={keepRange(item.path)} className={styles.line} title={visibleText(text)}>
      <span className={styles.words}>
        <VisibleText text={text} />
      </span>
      <Icon name="next" size={12} />
    </Link>
  );
}
