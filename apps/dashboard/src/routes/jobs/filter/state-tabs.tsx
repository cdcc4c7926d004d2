import type { JobFilter } from '@holdfast/contract';
import { useLayoutEffect, useRef } from 'react';
import { Link, useLocation } from 'wouter';
import { useCounts } from '../../../api/overview.js';
import { classNames } from '../../../components/class-names.js';
import { formatCount } from '../../../format/number.js';
import { jobsText } from '../jobs-text.js';
import { formatJobsView, isSearch, type JobsView, type StateTab, TAB_STATES, withState } from '../jobs-view.js';
import styles from './state-tabs.module.css';

const TABS = TAB_STATES.flatMap((state): StateTab[] => (state === 'leased' ? [state, 'retrying'] : [state]));

interface StateTabsProps {
  readonly view: JobsView;
  /** The filter as the server parsed it. Absent while it is loading or invalid. */
  readonly filter: JobFilter | undefined;
}

/** Links rather than ARIA tabs, because each has a URL. Counts exist only for whole queues. */
export function StateTabs({ view, filter }: StateTabsProps) {
  const [path] = useLocation();
  const row = useRef<HTMLElement>(null);
  const counts = useCounts((filter ?? view).queue);
  const active = filter?.retrying ? 'retrying' : (filter ?? view).state;
  const isCounted = view.name === undefined && (view.q === undefined || (filter && !filter.name && !isSearch(filter)));
  const counted = isCounted ? counts : undefined;
  const hasCounts = counted !== undefined;
  // biome-ignore lint/correctness/useExhaustiveDependencies: both move the active tab.
  useLayoutEffect(() => centreActiveTab(row.current), [active, hasCounts]);
  const countOf = (state: StateTab) => (state === 'retrying' ? counted?.retrying : counted?.counts[state]);
  const all = counted === undefined ? undefined : TAB_STATES.reduce((total, state) => total + (countOf(state) ?? 0), 0);
  const href = (state: StateTab | undefined) => `${path}${formatJobsView(withState(view, state))}`;
  return (
    <nav ref={row} className={styles.tabs} aria-label={jobsText.tabs}>
      <Tab href={href(undefined)} current={active === undefined} label={jobsText.tab.all} count={all} />
      {TABS.map((state) => (
        <Tab
          key={state}
          href={href(state)}
          current={active === state}
          label={jobsText.tab[state]}
          count={countOf(state)}
        />
      ))}
    </nav>
  );
}

/** Keeps the active tab visible in narrow windows, where the tabs scroll. */
function centreActiveTab(row: HTMLElement | null): void {
  const tab = row?.querySelector<HTMLElement>('[aria-current]');
  if (row && tab) row.scrollLeft = tab.offsetLeft + (tab.offsetWidth - row.clientWidth) / 2;
}

function Tab({
  href,
  current,
  label,
  count,
}: {
  href: string;
  current: boolean;
  label: string;
  count: number | undefined;
}) {
  return (
    <Link
      href={href}
      aria-current={current ? 'true' : undefined}
      className={classNames(styles.tab, current && styles.current)}
    >
      {label}
      {count !== undefined && <span className={styles.count}>{formatCount(count)}</span>}
    </Link>
  );
}
