import type { AttentionItem, AttentionResponse } from '@holdfast/contract';
import { useState } from 'react';
import { Link } from 'wouter';
import { Button } from '../../components/controls/button.js';
import { StatusBadge } from '../../components/data/status-badge.js';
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
        : response.items.length > 0 && <AttentionLines items={response.items} total={response.total} />}
      {response?.items.length === 0 && !failed && (
        <p className={styles.quiet}>
          <Icon name="completed" size={14} />
          {overviewText.quiet}
        </p>
      )}
    </section>
  );
}

type Line = Pick<AttentionItem, 'id' | 'kind' | 'severity' | 'text' | 'path'>;

/** The first problem of each kind is always shown, so that many of one kind cannot hide another. */
export function AttentionLines({ items, total }: { readonly items: readonly Line[]; readonly total: number }) {
  const [all, setAll] = useState(false);
  const isFirstOfKind = (item: Line) => item.severity && items.find(({ kind }) => kind === item.kind) === item;
  const shown = items.filter((item, index) => all || index < INITIAL_ITEMS || isFirstOfKind(item));
  return (
    <>
      <ul>
        {shown.map((item) => (
          <OneLine key={item.id} line={item} />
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

function OneLine({ line }: { readonly line: Line }) {
  const { severity = 'notice' } = line;
  const keepRange = useKeepRange();
  return (
    <li className={styles.item}>
      <StatusBadge tone={severity} label={overviewText.severities[severity]} />
      <Link href={keepRange(line.path)} className={styles.line} title={visibleText(line.text)}>
        <span className={styles.words}>
          <VisibleText text={line.text} />
        </span>
        <Icon name="next" size={12} />
      </Link>
    </li>
  );
}
