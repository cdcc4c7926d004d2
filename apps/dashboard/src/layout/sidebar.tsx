import { useQuery } from '@tanstack/react-query';
import { Link, useLocation } from 'wouter';
import { metaQuery } from '../api/meta.js';
import { overviewQuery } from '../api/overview.js';
import { classNames } from '../components/class-names.js';
import { Icon } from '../components/icon.js';
import { formatCount } from '../format/number.js';
import { useKeepRange } from '../history/use-time-range.js';
import { SLOW_REFRESH_MS, useRefresh } from '../live/refresh.js';
import { layoutText } from './layout-text.js';
import { sectionOf, usePages } from './pages.js';
import styles from './sidebar.module.css';

export function Sidebar() {
  const [location] = useLocation();
  const pages = usePages();
  const version = useQuery(metaQuery).data?.version;
  const keepRange = useKeepRange();
  const overview = useQuery(overviewQuery(useRefresh(SLOW_REFRESH_MS)));
  const dead = overview.data?.queues.reduce((sum, queue) => sum + queue.counts.dead, 0) ?? 0;
  return (
    <nav className={styles.sidebar} aria-label={layoutText.navigation}>
      <div className={styles.product}>
        <Mark />
        <span className={styles.word}>{layoutText.product}</span>
        <span className={classNames(styles.word, styles.version)}>{version}</span>
      </div>
      <ul className={styles.pages}>
        {pages.map((page) => (
          <li key={page.path}>
            <Link
              href={keepRange(page.path)}
              title={page.title}
              aria-current={location === page.path ? 'page' : undefined}
              className={classNames(styles.link, sectionOf(location) === page.path && styles.current)}
            >
              <Icon name={page.icon} />
              <span className={styles.word}>{page.title}</span>
              {page.path === '/dead' && dead > 0 && <DeadCount count={dead} />}
            </Link>
          </li>
        ))}
      </ul>
    </nav>
  );
}

function DeadCount({ count }: { readonly count: number }) {
  return (
    <span className={styles.count} title={layoutText.deadCount(formatCount(count))}>
      {formatCount(count)}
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
