import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { act, cleanup, render, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type { ReactNode } from 'react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Router } from 'wouter';
import { TooltipProvider } from '../components/overlays/tooltip.js';
import { deadJob } from '../testing/job-samples.js';
import { Audit } from './activity/audit.js';
import { DeadGroups } from './dead/dead-groups.js';
import DeadPage from './dead/dead-page.js';
import JobsPage from './jobs/jobs-page.js';

interface PagedList {
  readonly name: string;
  readonly page: ReactNode;
  readonly at: string;
  /** The route, relative to the API root. */
  readonly path: string;
  /** Builds a response whose only row has the given name. */
  readonly respond: (name: string) => object;
}

const total = { value: 4, relation: 'exact' };
const jobs = (name: string) => ({ rows: [deadJob({ id: `abcde-${name.length}`, name })], total });
const groups = (message: string) => ({
  total,
  groups: [
    ...[{ fingerprint: message, errorClass: 'Error', message, count: 1, queues: [], names: [], samples: [] }],
  ].map((group) => ({ ...group, firstDeadAtMs: 0, lastDeadAtMs: 0 })),
});
const entries = (actor: string) => ({
  kept: { ageMs: 1, count: 1 },
  entries: [{ id: actor, atMs: 0, actor, role: 'admin', act: 'pause', target: { queue: 'q' }, status: 'done' }],
});
const LISTS: readonly PagedList[] = [
  { name: 'jobs', page: <JobsPage />, at: '/jobs', path: 'jobs', respond: jobs },
  { name: 'dead jobs', page: <DeadPage />, at: '/dead?view=jobs', path: 'jobs', respond: jobs },
  { name: 'errors', page: <DeadGroups queue={undefined} />, at: '/dead', path: 'dead/groups', respond: groups },
  { name: 'the audit trail', page: <Audit />, at: '/activity', path: 'activity', respond: entries },
];
const PAGES = ['first', 'second', 'third', 'last'];

/** Resolvers for delayed responses. Every page but the first is delayed. */
let pending: (() => void)[] = [];

beforeEach(() => {
  pending = [];
});
afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
  window.history.replaceState(null, '', '/');
});

/** Mocks a paginated route whose cursor is the page index. The page at index `empty` has no rows. */
function servePages({ path, respond }: PagedList, empty?: number): void {
  vi.stubGlobal('fetch', async (url: URL) => {
    if (!url.pathname.endsWith(`api/v1/${path}`)) return new Response('{}', { status: 404 });
    const number = Number(url.searchParams.get('cursor') ?? '0');
    if (number > 0) await new Promise<void>((resolve) => pending.push(resolve));
    const next = number < PAGES.length - 1 ? { next: String(number + 1) } : {};
    const rows = number === empty ? { rows: [], groups: [] } : {};
    return new Response(JSON.stringify({ serverTimeMs: 0, ...respond(PAGES[number] ?? ''), ...next, ...rows }));
  });
}

function show(list: PagedList, empty?: number): void {
  servePages(list, empty);
  showAt(list.at, list.page);
}

function showAt(address: string, page: ReactNode): void {
  window.history.replaceState(null, '', address);
  const client = new QueryClient({
    defaultOptions: { queries: { retry: false, staleTime: Number.POSITIVE_INFINITY } },
  });
  render(
    <QueryClientProvider client={client}>
      <TooltipProvider>
        <Router>{page}</Router>
      </TooltipProvider>
    </QueryClientProvider>,
  );
}

const cursor = () => new URLSearchParams(window.location.search).get('cursor');
const button = (name: RegExp) => screen.getByRole('button', { name });
const NEXT = /^(Next|Older)$/;
const PREVIOUS = /^(Previous|Newer)$/;

async function release(row: string): Promise<void> {
  await waitFor(() => expect(pending).not.toEqual([]));
  await act(async () => {
    for (const respond of pending.splice(0)) respond();
  });
  await screen.findByText(row);
}

it.each(LISTS)('advances one page even if Next is clicked repeatedly while loading: $name', async (list) => {
  show(list);
  await screen.findByText('first');
  await userEvent.click(button(NEXT));
  await userEvent.click(button(NEXT));
  await release('second');
  expect(cursor()).toBe('1');
  await userEvent.click(button(NEXT));
  await release('third');
  await userEvent.click(button(PREVIOUS));
  await screen.findByText('second');
  await userEvent.click(button(PREVIOUS));
  await screen.findByText('first');
  expect([cursor(), button(PREVIOUS).getAttribute('aria-disabled')]).toEqual([null, 'true']);
});

/** Serves 131 scheduled jobs. As on a real server, `upcoming` is a search, which does not count its matches. */
function showScheduled(address: string) {
  const all = Array.from({ length: 131 }, (_, index) => deadJob({ id: `abcde-${100 + index}`, state: 'scheduled' }));
  vi.stubGlobal('fetch', async ({ pathname, searchParams }: URL) => {
    const { cursor, dueAfter, limit, sort } = Object.fromEntries(searchParams);
    const from = all.findIndex(({ id, runAtMs }) => id === cursor || `${runAtMs}:${id}` === dueAfter) + 1;
    const rows = all.slice(from, from + Number(limit));
    const next = sort === undefined && rows.at(-1) !== all.at(-1) ? rows.at(-1)?.id : undefined;
    const total = sort ? { value: 131, relation: 'exact' } : { value: rows.length, relation: 'atLeast' };
    const body = {
      jobs: {
        rows,
        next,
        total,
        scan: { scanned: 50, exhausted: !next },
        filter: { state: 'scheduled', upcoming: true },
      },
      overview: { totals: { counts: { scheduled: 131 }, retrying: 0 } },
    }[pathname.split('/').at(-1)];
    return Response.json({ serverTimeMs: 0, ...body }, { status: body ? 200 : 404 });
  });
  showAt(address, <JobsPage />);
}

it.each(['?state=upcoming', '?state=upcoming&sort=due'])('gives the position in the list %s', async (search) => {
  showScheduled(`/jobs${search}`);
  for (const position of ['1–50 of 131', '51–100 of 131']) {
    await screen.findByText(position);
    await userEvent.click(screen.getByText('Next'));
  }
  await screen.findByText('101–131 of 131');
  expect(document.querySelector('tr[data-row]').dataset.row).toBe('abcde-200');
  expect(screen.getByText('Next').getAttribute('aria-disabled')).toBe('true');
});

it('keeps focus on Next on the last page', async () => {
  show(LISTS[0] ?? expect.fail('no list'));
  await screen.findByText('first');
  button(NEXT).focus();
  for (const row of PAGES.slice(1)) {
    await userEvent.keyboard('{Enter}');
    await release(row);
  }
  // Browsers blur a disabled button but happy-dom does not, so also check that it is not disabled.
  expect([document.activeElement, button(NEXT).matches(':disabled')]).toEqual([button(NEXT), false]);
  await userEvent.keyboard('{Enter}');
  expect(cursor()).toBe('3');
});

it('shows the next page while rows of the current page are selected', async () => {
  show(LISTS[0] ?? expect.fail('no list'));
  await screen.findByText('first');
  await userEvent.click(screen.getByRole('checkbox', { name: /^Select job/ }));
  await userEvent.click(button(NEXT));
  await release('second');
  expect(screen.queryByText('first')).toBeNull();
  expect(screen.queryByText('moved on')).toBeNull();
  expect(screen.getByText('1 job selected')).toBeDefined();
});

it('shows the next page of errors while a group on the current page is expanded', async () => {
  show(LISTS[2] ?? expect.fail('no list'));
  await userEvent.click(await screen.findByRole('button', { name: /^Error first/ }));
  await userEvent.click(button(NEXT));
  await release('second');
  expect(screen.queryByText('first')).toBeNull();
});

it.each(LISTS.slice(0, 3))('does not claim that the list is empty when only its last page is: $name', async (list) => {
  show(list, PAGES.length - 1);
  await screen.findByText('first');
  for (const row of [...PAGES.slice(1, -1), 'Nothing is left on this page']) {
    await userEvent.click(button(NEXT));
    await release(row);
  }
  expect(screen.queryByText(/^No (dead )?jobs/)).toBeNull();
  await userEvent.click(button(PREVIOUS));
  await screen.findByText('third');
});
