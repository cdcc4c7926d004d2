import { QueryClientProvider } from '@tanstack/react-query';
import { lazy, Suspense, useState } from 'react';
import { Link, Route, Router, Switch } from 'wouter';
import { useSearch as useBrowserSearch } from 'wouter/use-browser-location';
import { makeQueryClient } from './api/query-client.js';
import { Skeleton } from './components/feedback/skeleton.js';
import { TooltipProvider } from './components/overlays/tooltip.js';
import { PageHeader } from './components/page-header.js';
import { missingFile } from './errors/chunk-load-error.js';
import { Frame } from './layout/app-layout.js';
import { frameText } from './layout/layout-text.js';
import { StreamedAnswers } from './live/event-sync.js';
import { ResumedAnswers } from './live/refetch-on-resume.js';
import { mountPath } from './mount.js';
import { ActsProvider } from './routes/actions/action-dialog-provider.js';
import { ActivityPage } from './routes/activity/activity-page.js';
import { OperationCards } from './routes/bulk/operation-cards.js';
import { DeadPage } from './routes/dead/dead-page.js';
import { BesideJob } from './routes/job-detail/job-split-view.js';
import { JobsPage } from './routes/jobs/jobs-page.js';
import { LeasesPage } from './routes/leases/leases-page.js';
import { OverviewPage } from './routes/overview/overview-page.js';
import { CommandPalette } from './routes/palette/command-palette.js';
import { togglePalette } from './routes/palette/palette-open.js';
import { RedriveProvider } from './routes/redrive/redrive-provider.js';
import { useSetting } from './settings/stored-setting.js';
import { timeZoneSetting } from './settings/time-zone.js';

const QueuePage = lazy(() => import('./routes/queue/queue-page.js').catch(missingFile));
const StoragePage = lazy(() => import('./routes/storage/storage-page.js').catch(missingFile));

export function App() {
  const [client] = useState(makeQueryClient);
  // Re-renders all times when the zone changes. Nothing remounts, so open panels, selections and scroll positions stay.
  useSetting(timeZoneSetting);
  return (
    <QueryClientProvider client={client}>
      <StreamedAnswers />
      <ResumedAnswers />
      <TooltipProvider>
        <Router base={mountPath()} searchHook={useEscapedSearch}>
          <ActsProvider>
            <RedriveProvider>
              <Frame notices={<OperationCards />} palette={<CommandPalette />} onCommands={togglePalette}>
                <Pages />
              </Frame>
            </RedriveProvider>
          </ActsProvider>
        </Router>
      </TooltipProvider>
    </QueryClientProvider>
  );
}

/**
 * wouter decodes the query string, and URLSearchParams then decodes it again, which would turn a queue named `a%41`
 * into `aA`. Escaping the percent signs cancels out wouter's pass.
 */
function useEscapedSearch(): string {
  return useBrowserSearch().replaceAll('%', '%25');
}

function Pages() {
  return (
    <Switch>
      <Route path="/">
        <OverviewPage />
      </Route>
      <Route path="/queue">
        <Suspense fallback={<Skeleton rows={10} label={frameText.waiting} />}>
          <QueuePage />
        </Suspense>
      </Route>
      <Route path="/jobs">
        <BesideJob>
          <JobsPage />
        </BesideJob>
      </Route>
      <Route path="/dead">
        <BesideJob>
          <DeadPage />
        </BesideJob>
      </Route>
      <Route path="/leases">
        <BesideJob>
          <LeasesPage />
        </BesideJob>
      </Route>
      <Route path="/activity">
        <ActivityPage />
      </Route>
      <Route path="/storage">
        <Suspense fallback={<Skeleton rows={10} label={frameText.waiting} />}>
          <StoragePage />
        </Suspense>
      </Route>
      <Route>
        <PageHeader title={frameText.notFound} />
        <p>{frameText.notFoundNote}</p>
        <p>
          <Link href="/">{frameText.toOverview}</Link>
        </p>
      </Route>
    </Switch>
  );
}
