import type { MetaResponse } from '@holdfast/contract';
import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useLocation } from 'wouter';
import { metaQuery } from '../api/meta.js';
import { overviewQuery } from '../api/overview.js';
import { type ApiProblem, isRefusal } from '../api/problem.js';
import { Banner } from '../components/feedback/banner.js';
import { Toasts } from '../components/feedback/toasts.js';
import { VisibleText } from '../components/text/visible-text.js';
import { ErrorBoundary } from '../errors/error-boundary.js';
import { WholeProblem } from '../errors/error-view.js';
import { useShortcuts } from '../keyboard/shortcuts.js';
import { togglePause } from '../live/pause.js';
import { CALM_REFRESH_MS, useRefresh } from '../live/refresh.js';
import styles from './app-layout.module.css';
import { KeyboardHelp } from './keyboard-help.js';
import { frameText } from './layout-text.js';
import { PAGES, sectionOf } from './pages.js';
import { ReadOnlyBanner } from './read-only-banner.js';
import { Rail } from './sidebar.js';
import { TopStrip } from './top-bar.js';

interface FrameProps {
  readonly children: ReactNode;
  /** Persistent notices, shown above the toasts. */
  readonly notices: ReactNode;
  /** The command palette. */
  readonly palette: ReactNode;
  readonly onCommands: () => void;
}

/** The shell around every page: sidebar, top bar, store-wide banners, toasts and global shortcuts. */
export function Frame({ children, notices, palette, onCommands }: FrameProps) {
  const [helpOpen, setHelpOpen] = useState(false);
  const main = useRef<HTMLElement>(null);
  const meta = useQuery(metaQuery);
  const [location] = useLocation();
  useFrameShortcuts(() => setHelpOpen(true));
  usePageTitle(meta.data?.environment?.label);
  const refused = useRefusal(meta);
  return (
    <>
      <SkipLink onSkip={() => main.current?.focus()} />
      <div className={styles.frame}>
        <Rail />
        <div className={styles.column}>
          <TopStrip onHelp={() => setHelpOpen(true)} onCommands={onCommands} />
          <main ref={main} tabIndex={-1} className={styles.main}>
            {refused === undefined ? (
              <>
                <StoreHealthBanner />
                <ReadOnlyBanner />
                <ErrorBoundary page={location}>{children}</ErrorBoundary>
              </>
            ) : (
              <WholeProblem heading="h1" error={refused} onRetry={() => void meta.refetch()} />
            )}
          </main>
        </div>
      </div>
      {palette}
      <KeyboardHelp open={helpOpen} onClose={() => setHelpOpen(false)} />
      <Toasts label={frameText.results} dismissLabel={frameText.dismiss}>
        {notices}
      </Toasts>
    </>
  );
}

/** Keeps a 401 or 403 during a retry, although React Query clears it. Otherwise the page would flash and fail again. */
function useRefusal({ isPending, error }: UseQueryResult<MetaResponse, Error>): ApiProblem | undefined {
  const refusal = useRef<ApiProblem>(undefined);
  if (!isPending) refusal.current = isRefusal(error) ? error : undefined;
  return refusal.current;
}

function useFrameShortcuts(showHelp: () => void): void {
  const [, navigate] = useLocation();
  const goTo = Object.fromEntries(PAGES.map((page) => [`g ${page.key}`, () => navigate(page.path)]));
  useShortcuts({ ...goTo, '.': togglePause, '?': showHelp });
}

function usePageTitle(environment: string | undefined): void {
  const [location] = useLocation();
  const title = PAGES.find((page) => page.path === sectionOf(location))?.title ?? frameText.product;
  useEffect(() => {
    document.title = frameText.pageTitle(title, environment);
  }, [title, environment]);
}

/** A button, because `<base href>` would make a fragment link navigate to the overview. */
function SkipLink({ onSkip }: { readonly onSkip: () => void }) {
  return (
    <button type="button" className={styles.skip} onClick={onSkip}>
      {frameText.skip}
    </button>
  );
}

function StoreHealthBanner() {
  const health = useQuery(overviewQuery(useRefresh(CALM_REFRESH_MS))).data?.health;
  if (health === undefined || health.status === 'open') return null;
  return (
    <Banner tone={health.status === 'opening' ? 'caution' : 'danger'} title={frameText.storeHealth[health.status]}>
      {health.detail !== undefined && <VisibleText text={health.detail} lines />}
    </Banner>
  );
}
