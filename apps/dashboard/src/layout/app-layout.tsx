import type { MetaResponse } from '@holdfast/contract';
import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useLocation } from 'wouter';
import { metaQuery } from '../api/meta.js';
import { overviewQuery } from '../api/overview.js';
import { type ApiProblem, isAccessDenied } from '../api/problem.js';
import { Banner } from '../components/feedback/banner.js';
import { Toasts } from '../components/feedback/toasts.js';
import { VisibleText } from '../components/text/visible-text.js';
import { ErrorBoundary } from '../errors/error-boundary.js';
import { ErrorView } from '../errors/error-view.js';
import { useKeepRange } from '../history/use-time-range.js';
import { useShortcuts } from '../keyboard/shortcuts.js';
import { togglePause } from '../live/pause.js';
import { SLOW_REFRESH_MS, useRefresh } from '../live/refresh.js';
import styles from './app-layout.module.css';
import { KeyboardHelp } from './keyboard-help.js';
import { layoutText } from './layout-text.js';
import { PAGES, sectionOf } from './pages.js';
import { ReadOnlyBanner } from './read-only-banner.js';
import { Sidebar } from './sidebar.js';
import { TopBar } from './top-bar.js';

interface AppLayoutProps {
  readonly children: ReactNode;
  /** Persistent notices, shown above the toasts. */
  readonly notices: ReactNode;
  /** The command palette. */
  readonly palette: ReactNode;
  readonly onCommands: () => void;
}

/** The shell around every page: sidebar, top bar, store-wide banners, toasts and global shortcuts. */
export function AppLayout({ children, notices, palette, onCommands }: AppLayoutProps) {
  const [helpOpen, setHelpOpen] = useState(false);
  const main = useRef<HTMLElement>(null);
  const meta = useQuery(metaQuery);
  const [location] = useLocation();
  useGlobalShortcuts(() => setHelpOpen(true));
  usePageTitle(meta.data?.environment?.label);
  const accessError = useAccessError(meta);
  return (
    <>
      <SkipLink onSkip={() => main.current?.focus()} />
      <div className={styles.layout}>
        <Sidebar />
        <div className={styles.column}>
          <TopBar onHelp={() => setHelpOpen(true)} onCommands={onCommands} />
          <main ref={main} tabIndex={-1} className={styles.main}>
            {accessError === undefined ? (
              <>
                {/* The Storage page leads with the same message. */}
                {location !== '/storage' && <StoreHealthBanner />}
                <ReadOnlyBanner />
                <ErrorBoundary page={location}>{children}</ErrorBoundary>
              </>
            ) : (
              <ErrorView heading="h1" error={accessError} onRetry={() => void meta.refetch()} />
            )}
          </main>
        </div>
      </div>
      {palette}
      <KeyboardHelp open={helpOpen} onClose={() => setHelpOpen(false)} />
      <Toasts label={layoutText.results} dismissLabel={layoutText.dismiss}>
        {notices}
      </Toasts>
    </>
  );
}

/** Keeps a 401 or 403 during a retry, although React Query clears it. Otherwise the page would flash and fail again. */
function useAccessError({ isPending, error }: UseQueryResult<MetaResponse, Error>): ApiProblem | undefined {
  const lastError = useRef<ApiProblem>(undefined);
  if (!isPending) lastError.current = isAccessDenied(error) ? error : undefined;
  return lastError.current;
}

function useGlobalShortcuts(showHelp: () => void): void {
  const [, navigate] = useLocation();
  const keepRange = useKeepRange();
  const goTo = Object.fromEntries(PAGES.map((page) => [`g ${page.key}`, () => navigate(keepRange(page.path))]));
  useShortcuts({ ...goTo, '.': togglePause, '?': showHelp });
}

function usePageTitle(environment: string | undefined): void {
  const [location] = useLocation();
  const title = PAGES.find((page) => page.path === sectionOf(location))?.title ?? layoutText.product;
  useEffect(() => {
    document.title = layoutText.pageTitle(title, environment);
  }, [title, environment]);
}

/** A button, because `<base href>` would make a fragment link navigate to the overview. */
function SkipLink({ onSkip }: { readonly onSkip: () => void }) {
  return (
    <button type="button" className={styles.skip} onClick={onSkip}>
      {layoutText.skip}
    </button>
  );
}

function StoreHealthBanner() {
  const health = useQuery(overviewQuery(useRefresh(SLOW_REFRESH_MS))).data?.health;
  if (health === undefined || health.status === 'open') return null;
  return (
    <Banner tone={health.status === 'opening' ? 'caution' : 'danger'} title={layoutText.storeHealth[health.status]}>
      {health.detail !== undefined && <VisibleText text={health.detail} lines />}
    </Banner>
  );
}
