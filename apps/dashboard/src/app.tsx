import { QueryClientProvider } from '@tanstack/react-query';
import { type ComponentType, lazy, Suspense, useState } from 'react';
import { Link, Route, Router, Switch } from 'wouter';
import { useSearch as useBrowserSearch } from 'wouter/use-browser-location';
import { makeQueryClient } from './api/query-client.js';
import { Skeleton } from './components/feedback/skeleton.js';
import { TooltipProvider } from './components/overlays/tooltip.js';
import { PageHeader } from './components/page-header.js';
import { chunkLoadFailed } from './errors/chunk-load-error.js';
import { AppLayout } from './layout/app-layout.js';
import { layoutText } from './layout/layout-text.js';
import { EventSync } from './live/event-sync.js';
import { RefetchOnResume } from './live/refetch-on-resume.js';
import { mountPath } from './mount.js';
import { DialogHost } from './routes/actions/dialog-host.js';
import { OperationCards } from './routes/bulk/operation-cards.js';
import { CheckedParameters } from './routes/checked-parameters.js';
import { JobSplitView } from './routes/job-detail/job-split-view.js';
import { OverviewPage } from './routes/overview/overview-page.js';
import { CommandPalette } from './routes/palette/command-palette.js';
import { togglePalette } from './routes/palette/palette-open.js';
import { useSetting } from './settings/stored-setting.js';
import { timeZoneSetting } from './settings/time-zone.js';

const ActivityPage = lazy(() => import('./routes/activity/activity-page.js').catch(chunkLoadFailed));
const AlertsPage = lazy(() => import('./routes/alerts/alerts-page.js').catch(chunkLoadFailed));
const DeadPage = lazy(() => import('./routes/dead/dead-page.js').catch(chunkLoadFailed));
const JobsPage = lazy(() => import('./routes/jobs/jobs-page.js').catch(chunkLoadFailed));
const QueuesPage = lazy(() => import('./routes/queues/queues-page.js').catch(chunkLoadFailed));
const QueuePage = lazy(() => import('./routes/queue/queue-page.js').catch(chunkLoadFailed));
const FlowsPage = lazy(() => import('./routes/flows/list/flows-page.js').catch(chunkLoadFailed));
const FlowPage = lazy(() => import('./routes/flows/detail/flow-page.js').catch(chunkLoadFailed));
const SchedulesPage = lazy(() => import('./routes/schedules/list/schedules-page.js').catch(chunkLoadFailed));
const SchedulePage = lazy(() => import('./routes/schedules/detail/schedule-page.js').catch(chunkLoadFailed));
const LeasesPage = lazy(() => import('./routes/leases/leases-page.js').catch(chunkLoadFailed));
const StoragePage = lazy(() => import('./routes/storage/storage-page.js').catch(chunkLoadFailed));

export function App() {
  const [client] = useState(makeQueryClient);
  // Re-renders all times when the zone changes. Nothing remounts, so open panels, selections and scroll positions stay.
  useSetting(timeZoneSetting);
  return (
    <QueryClientProvider client={client}>
      <EventSync />
      <RefetchOnResume />
      <TooltipProvider>
        <Router base={mountPath()} searchHook={useEscapedSearch}>
          <DialogHost>
            <AppLayout notices={<OperationCards />} palette={<CommandPalette />} onCommands={togglePalette}>
              <CheckedParameters>
                <Pages />
              </CheckedParameters>
            </AppLayout>
          </DialogHost>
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

function LazyPage({ page: Page }: { readonly page: ComponentType }) {
  return (
    <Suspense fallback={<Skeleton rows={10} label={layoutText.loadingPage} />}>
      <Page />
    </Suspense>
  );
}

function Pages() {
  return (
    <Switch>
      <Route path="/">
        <OverviewPage />
      </Route>
      <Route path="/queues">
        <LazyPage page={QueuesPage} />
      </Route>
      <Route path="/queue">
        <LazyPage page={QueuePage} />
      </Route>
      <Route path="/jobs">
        <JobSplitView>
          <LazyPage page={JobsPage} />
        </JobSplitView>
      </Route>
      <Route path="/dead">
        <JobSplitView>
          <LazyPage page={DeadPage} />
        </JobSplitView>
      </Route>
      <Route path="/flows">
        <LazyPage page={FlowsPage} />
      </Route>
      <Route path="/flow">
        <JobSplitView>
          <LazyPage page={FlowPage} />
        </JobSplitView>
      </Route>
      <Route path="/schedules">
        <LazyPage page={SchedulesPage} />
      </Route>
      <Route path="/schedule">
        <JobSplitView>
          <LazyPage page={SchedulePage} />
        </JobSplitView>
      </Route>
      <Route path="/leases">
        <JobSplitView>
          <LazyPage page={LeasesPage} />
        </JobSplitView>
      </Route>
      <Route path="/activity">
        <LazyPage page={ActivityPage} />
      </Route>
      <Route path="/alerts">
        <LazyPage page={AlertsPage} />
      </Route>
      <Route path="/storage">
        <LazyPage page={StoragePage} />
      </Route>
      <Route component={NotFound} />
    </Switch>
  );
}

function NotFound() {
  return (
    <>
      <PageHeader title={layoutText.notFound} />
      <p>{layoutText.notFoundNote}</p>
      <p>
        <Link href="/">{layoutText.toOverview}</Link>
      </p>
    </>
  );
}
