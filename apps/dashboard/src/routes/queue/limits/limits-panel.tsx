import type { ReactNode } from 'react';
import { classNames } from '../../../components/class-names.js';
import badge from '../../../components/data/state-badge.module.css';
import { ProgressBar } from '../../../components/feedback/progress-bar.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { formatRateLimit } from '../../../format/limit-text.js';
import { formatCount } from '../../../format/number.js';
import { countdown } from '../../../format/time.js';
import { useServerNow } from '../../../live/server-now.js';
import { ActionButton } from '../../actions/action-button.js';
import { SectionBody } from '../section.js';
import { LimitNotes, type SubjectProps } from './limit-notes.js';
import type { LimitSubject } from './limit-subject.js';
import styles from './limits.module.css';
import { limitsText as text } from './limits-text.js';

interface LimitsPanelProps extends Pick<SubjectProps, 'onRequest'> {
  readonly subjects: readonly LimitSubject[];
}

export function LimitsPanel({ subjects, onRequest }: LimitsPanelProps) {
  return (
    <SectionBody note={text.note}>
      <ul>
        {subjects.map((subject) => (
          <Subject key={text.subject(subject.target)} subject={subject} onRequest={onRequest} />
        ))}
      </ul>
    </SectionBody>
  );
}

function Subject({ subject, onRequest }: SubjectProps) {
  const { target, limits, override, use } = subject;
  const concurrency = limits.ordered ? 1 : limits.concurrency;
  const nowMs = useServerNow();
  const waitMs = (use?.nextStartAtMs ?? 0) - nowMs;
  return (
    <li className={styles.subject}>
      <div className={styles.name}>
        <h3>
          <VisibleText text={text.subject(target)} />
        </h3>
        {override !== undefined && <span className={classNames(badge.badge, badge.leased)}>{text.overridden}</span>}
        <p>{descriptionOf(subject)}</p>
      </div>
      <Gauge label={text.concurrency} max={concurrency} limit={formatCount(concurrency ?? 0)} used={use?.leased} />
      <Gauge
        label={text.rate}
        max={limits.rate?.max}
        limit={limits.rate ? formatRateLimit(limits.rate) : ''}
        used={use?.started}
      >
        {waitMs > 0 && ` · ${text.nextStart} ${countdown(waitMs).text}`}
      </Gauge>
      <div className={styles.change}>
        <ActionButton
          requiredRole="operator"
          size="small"
          aria-label={text.changeOf(target)}
          onAction={() => onRequest({ kind: 'change', subject })}
        >
          {text.change}
        </ActionButton>
      </div>
      <LimitNotes subject={subject} onRequest={onRequest} />
    </li>
  );
}

function descriptionOf({ target, limits, use }: LimitSubject): string {
  if (target.kind === 'limiter') return use === undefined ? text.perGroup : text.shared;
  return [limits.ordered && text.ordered(limits), limits.weight && text.weight(limits.weight)]
    .filter(Boolean)
    .join(' ');
}

interface GaugeProps {
  readonly label: string;
  readonly max: number | null | undefined;
  /** The limit in words. */
  readonly limit: string;
  readonly used: number | undefined;
  /** Follows the label. */
  readonly children?: ReactNode;
}

function Gauge({ label, max, limit, used, children }: GaugeProps) {
  const value = used === undefined ? limit : text.used(used, limit);
  return (
    <div className={styles.gauge}>
      <p className={styles.label}>
        {label}
        {children}
      </p>
      <p>{max ? value : text.none}</p>
      {max && used !== undefined && <ProgressBar value={used} max={max} label={`${label}: ${value}`} />}
    </div>
  );
}
