import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useLocation } from 'wouter';
import { useProblemCount } from '../api/attention.js';
import { metaQuery } from '../api/meta.js';
import { overviewQuery } from '../api/overview.js';
import { classNames } from '../components/class-names.js';
import { Icon } from '../components/icon.js';
import { Dialog } from '../components/overlays/dialog.js';
import { formatCount } from '../format/number.js';
import { useKeepRange } from '../history/use-time-range.js';
import { SLOW_REFRESH_MS, useRefresh } from '../live/refresh.js';
import { layoutText } from './layout-text.js';
import { PAGES, type PageEntry, sectionOf } from './pages.js';
import styles from './sidebar.module.css';

/** A phone shows this many pages in a bar, and the others under "More". */
const PHONE_PAGES = 4;

export function Sidebar() {
  const version = useQuery(metaQuery).data?.version;
  return (
    <nav className={styles.sidebar} aria-label={layoutText.navigation}>
      <div className={styles.product}>
        <Mark />
        <span className={styles.word}>{layoutText.product}</span>
        <span className={classNames(styles.word, styles.version)}>{version}</span>
      </div>
      <ul className={styles.pages}>
        {PAGES.map((page, index) => (
          <li key={page.path} className={classNames(index >= PHONE_PAGES && styles.secondary)}>
            <PageLink page={page} />
          </li>
        ))}
        <MorePages pages={PAGES.slice(PHONE_PAGES)} />
      </ul>
    </nav>
  );
}

function PageLink({ page, onClick }: { readonly page: PageEntry; readonly onClick?: () => void }) {
  const [location] = useLocation();
  const keepRange = useKeepRange();
  return (
    <Link
      href={keepRange(page.path)}
      title={page.title}
      aria-current={location === page.path ? 'page' : undefined}
      className={classNames(styles.link, sectionOf(location) === page.path && styles.current)}
      onClick={onClick}
    >
      <Icon name={page.icon} />
      <span className={styles.word}>{page.title}</span>
      {page.path === '/dead' && <DeadCount />}
      {page.path === '/alerts' && <ProblemCount />}
    </Link>
  );
}

function MorePages({ pages }: { readonly pages: readonly PageEntry[] }) {
  const [location] = useLocation();
  const [open, setOpen] = useState(false);
  const close = () => setOpen(false);
  const isCurrent = pages.some(({ path }) => path === sectionOf(location));
  return (
    <li className={styles.more}>
      <button
        type="button"
        aria-haspopup="dialog"
        className={classNames(styles.link, isCurrent && styles.current)}
        onClick={() => setOpen(true)}
      >
        <Icon name="more" />
        {layoutText.more}
        <ProblemCount />
      </button>
      <Dialog open={open} title={layoutText.morePages} closeLabel={layoutText.close} onClose={close}>
        <div className={styles.menu}>
          {pages.map((page) => (
            <PageLink key={page.path} page={page} onClick={close} />
          ))}
        </div>
      </Dialog>
    </li>
  );
}

function DeadCount() {
  const count = useQuery(overviewQuery(useRefresh(SLOW_REFRESH_MS))).data?.totals.counts.dead;
  if (!count) return null;
  return (
    <span className={styles.count} title={layoutText.deadCount(formatCount(count))}>
      {formatCount(count)}
    </span>
  );
}

function ProblemCount() {
  const problems = useProblemCount();
  if (problems === undefined) return null;
  return (
    <span
      className={classNames(styles.count, styles[problems.severity])}
      title={layoutText.problemCount(problems.count)}
    >
      {formatCount(problems.count)}
    </span>
  );
}

function Mark() {
  return (
    <svg width={20} height={20} viewBox="0 0 16 16" aria-hidden="true" focusable="false">
      <rect className={styles.mark} width={16} height={16} rx={3.5} />
      <path className={styles.stroke} d="M5 3.5v9M11 3.5v9M5 8h6" strokeWidth={2} strokeLinecap="round" fill="none" />
    </svg>
  );
}
