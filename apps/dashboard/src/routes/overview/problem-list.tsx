import type { AttentionItem } from '@holdfast/contract';
import { useState } from 'react';
import { Link } from 'wouter';
import { classNames } from '../../components/class-names.js';
import { Button } from '../../components/controls/button.js';
import table from '../../components/data/table.module.css';
import { Icon } from '../../components/icon.js';
import { Age } from '../../components/text/relative-time.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { problemLine, problemParts } from '../../format/problem.js';
import { visibleText } from '../../format/untrusted-text.js';
import { useKeepRange } from '../../history/use-time-range.js';
import { overviewText } from './overview-text.js';
import styles from './problem-list.module.css';

const ICONS = { critical: 'dead', warning: 'warning', notice: 'info' } as const;
const PROMINENT_NOTICES = ['retryingJobs', 'pausedQueue'];

export interface Problem
  extends Pick<AttentionItem, 'id' | 'text' | 'summary' | 'path' | 'severity' | 'partOf' | 'beganAtMs'> {
  readonly kind: string;
  /** When a job last failed with the error. */
  readonly lastAtMs?: number | undefined;
}

export function toProblem(item: AttentionItem): Problem {
  return item.kind === 'newError' ? { ...item, lastAtMs: item.error.lastDeadAtMs } : item;
}

interface ProblemListProps {
  readonly items: readonly Problem[];
  readonly initialRows: number;
  /** The number of problems that the server has left out. */
  readonly unlisted: number;
}

/** The first of each kind of problem or prominent notice is always shown, so that many of one kind cannot hide it. */
export function ProblemList({ items, initialRows, unlisted }: ProblemListProps) {
  const [all, setAll] = useState(false);
  const problems = items.filter(({ partOf }) => !items.some(({ id }) => id === partOf));
  const isFirstOfKind = (item: Problem) =>
    (item.severity || PROMINENT_NOTICES.includes(item.kind)) &&
    problems.find(({ kind }) => kind === item.kind) === item;
  const shown = problems.filter((item, index) => all || index < initialRows || isFirstOfKind(item));
  return (
    <div className={table.frame}>
      <ul>
        {shown.map((item) => (
          <Row key={item.id} item={item} parts={items.filter(({ partOf }) => partOf === item.id)} />
        ))}
      </ul>
      {shown.length < problems.length ? (
        <div className={styles.more}>
          <Button variant="quiet" size="small" onClick={() => setAll(true)}>
            {overviewText.moreAttention(problems.length - shown.length)}
          </Button>
        </div>
      ) : (
        unlisted > 0 && <p className={styles.unlisted}>{overviewText.attentionNotListed(unlisted)}</p>
      )}
    </div>
  );
}

function Row({ item, parts }: { readonly item: Problem; readonly parts: readonly Problem[] }) {
  const [showsParts, setShowsParts] = useState(false);
  const { severity = 'notice' } = item;
  const label = overviewText.severities[severity];
  return (
    <li className={classNames(styles.problem, styles[severity])}>
      <span className={styles.severity} role="img" aria-label={label} title={label}>
        <Icon name={ICONS[severity]} size={14} />
      </span>
      <ProblemLink item={item} />
      {parts.length > 0 && (
        <Button variant="quiet" size="small" aria-expanded={showsParts} onClick={() => setShowsParts(!showsParts)}>
          {overviewText.related(parts.length)}
          <Icon name={showsParts ? 'down' : 'next'} size={10} />
        </Button>
      )}
      {showsParts && parts.map((part) => <ProblemLink key={part.id} item={part} />)}
    </li>
  );
}

function ProblemLink({ item }: { readonly item: Problem }) {
  const { headline, details } = problemParts(item);
  const keepRange = useKeepRange();
  const atMs = item.beganAtMs ?? item.lastAtMs;
  return (
    <Link href={keepRange(item.path)} className={styles.link} title={visibleText(problemLine(item))}>
      <span className={styles.headline}>
        <VisibleText text={headline} />
      </span>{' '}
      {(details.length > 0 || atMs !== undefined) && (
        <span className={styles.details}>
          <VisibleText text={details.join(' · ')} />
          {atMs !== undefined && (
            <>
              {details.length > 0 && ' · '}
              <span className={styles.age}>
                {item.beganAtMs !== undefined && `${overviewText.began} `}
                <Age atMs={atMs} /> {overviewText.ago}
              </span>
            </>
          )}
        </span>
      )}
    </Link>
  );
}
