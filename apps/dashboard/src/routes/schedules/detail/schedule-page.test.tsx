import type { AdminRole, ShownSchedule } from '@holdfast/contract';
import { cleanup, fireEvent, screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi } from '../../../testing/mock-api.js';
import { refreshPage, renderInPage } from '../../../testing/render-in-page.js';
import SchedulePage from './schedule-page.js';

const AT_MS = Date.UTC(2026, 0, 1, 2);
const NAME = { queue: 'reports', key: '<b>sum</b>' };
const ADDRESS = `/schedule?${new URLSearchParams(NAME)}`;

const SCHEDULE: ShownSchedule = {
  ...NAME,
  status: 'active',
  declared: false,
  createdAtMs: AT_MS,
  timing: { cron: '0 3 * * *', zone: 'Europe/Berlin' },
  policy: { missed: 'latest', overlap: 'skip' },
  job: { name: 'sum', payload: { encoding: 'text', text: 'null', bytes: 4, truncated: false } },
  counts: { enqueued: 2, skipped: 0, missed: 1000 },
  outcomes: [
    { kind: 'enqueued', tickAtMs: AT_MS + 2, atMs: AT_MS, jobId: 'job-2', jobState: 'dead' },
    { kind: 'missed', tickAtMs: AT_MS + 1, atMs: AT_MS, count: 1000, atLeast: true },
    { kind: 'enqueued', tickAtMs: AT_MS, atMs: AT_MS, jobId: 'job-1', jobState: 'missing', jobDeleted: true },
  ],
  actions: [],
  warnings: [],
  nextTicks: [AT_MS],
};

async function show(
  changes: Partial<ShownSchedule>,
  role: AdminRole = 'admin',
  more: Parameters<typeof mockApi>[0] = {},
) {
  const requests = mockApi({
    'GET meta': () => ({ body: { role, actor: 'ada', features: {} } }),
    'GET schedules/detail': () => ({ body: { schedule: { ...SCHEDULE, ...changes } } }),
    ...more,
  });
  const page = renderInPage(<SchedulePage />, ADDRESS);
  await screen.findByRole('heading', { level: 1, name: NAME.key });
  await refreshPage(page.client);
  return { ...page, posted: () => requests.filter(({ method }) => method === 'POST').map(({ body }) => body) };
}

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const button = (name: string) => screen.getByRole('button', { name });
const dialog = () => within(screen.getByRole('dialog'));

it("shows ticks in the schedule's zone, and links only the jobs that still exist", async () => {
  await show({});
  expect(screen.getByRole('region', { name: 'Next ticks' }).textContent).toContain('1 Jan 2026, 03:00:00 CET');
  const ticks = within(screen.getByRole('table', { name: 'Recent ticks' }));
  expect(ticks.getAllByRole('link').map((link) => link.getAttribute('href'))).toEqual([`${ADDRESS}&job=job-2`]);
  expect(ticks.getByText('Missed at least 1,000 ticks from here')).toBeDefined();
  expect(ticks.getByText('deleted')).toBeDefined();
});

it.each([
  [{ warnings: [{ kind: 'overdue', dueAtMs: AT_MS }] }, 'a process with a scheduler is running', undefined],
  [{ warnings: [{ kind: 'overdue', dueAtMs: AT_MS }], waitingFor: 'job-7' }, 'waiting for the previous job', 'job-7'],
  [{ warnings: [{ kind: 'skipping', ticks: 3, jobId: 'job-8' }] }, 'or cancel the job', 'job-8'],
  [{ warnings: [{ kind: 'undeclared' }] }, 'If its code was deleted, remove the schedule', undefined],
  [{ timingWarnings: [{ option: 'zone', message: 'Write <b>this</b>.' }] }, 'Write <b>this</b>.', undefined],
] as const)('says what to do about %j', async (changes, advice, jobId) => {
  await show(changes);
  const banner = screen.getByRole('alert');
  expect(banner.textContent).toContain(advice);
  expect(within(banner).queryByRole('link')?.getAttribute('href')).toBe(jobId && `${ADDRESS}&job=${jobId}`);
});

it.each([
  ['viewer', {}, []],
  ['operator', {}, ['Run now', 'Backfill', 'Pause']],
  ['admin', { declared: true }, ['Run now', 'Backfill', 'Pause']],
  ['admin', { declared: true, status: 'undeclared' }, ['Run now', 'Backfill', 'Pause', 'Remove']],
] as const)('enables only the actions that a %s can take on %j', async (role, changes, enabled) => {
  await show(changes, role);
  const actions = ['Run now', 'Backfill', 'Pause', 'Remove'];
  expect(actions.filter((name) => button(name).getAttribute('aria-disabled') === 'false')).toEqual(enabled);
});

it('removes a schedule only after confirmation, and then returns to the list', async () => {
  const page = await show({}, 'admin', { 'POST schedules/remove': () => ({ body: { changed: true } }) });
  await userEvent.click(button('Remove'));
  expect(page.posted()).toEqual([]);
  await userEvent.keyboard('tenant left{Enter}');
  await screen.findByText(`Removed the schedule ${NAME.key}`);
  expect(page.posted()).toEqual([{ ...NAME, reason: 'tenant left' }]);
  expect(page.history.at(-1)).toBe('/schedules?queue=reports');
});

it('validates a backfill range, and repeats a failed request with the same id', async () => {
  const responses = [{ status: 503, body: { detail: 'The store failed.' } }, { body: { jobs: 2 } }];
  const page = await show({}, 'operator', { 'POST schedules/backfill': () => responses.shift()! });
  await userEvent.click(button('Backfill'));
  const enter = (label: RegExp, value: string) =>
    fireEvent.change(dialog().getByLabelText(label), { target: { value } });
  const submit = () => userEvent.click(dialog().getByRole('button', { name: 'Backfill' }));
  enter(/^From/, '2026-01-03T00:00');
  for (const [until, problem] of [
    ['', 'Enter both times.'],
    ['2026-01-03T00:00', 'The end must be after the start.'],
    ['2999-01-01T00:00', 'The end must not be in the future.'],
  ] as const) {
    enter(/^Until/, until);
    await submit();
    expect(dialog().getByText(problem)).toBeDefined();
  }
  enter(/^Until/, '2026-01-05T00:00');
  await submit();
  await dialog().findByRole('alert');
  await submit();
  await screen.findByText('Enqueued 2 jobs');
  const [first, ...repeats] = page.posted();
  const range = { fromMs: new Date(2026, 0, 3).getTime(), toMs: new Date(2026, 0, 5).getTime() };
  expect(first).toEqual({ ...NAME, ...range, requestId: expect.any(String) });
  expect(repeats).toEqual([first]);
});

it('replaces a schedule that somebody else removes with the explanation from the server', async () => {
  const page = await show({});
  mockApi({
    'GET schedules/detail': () => ({ status: 404, body: { code: 'SCHEDULE_NOT_FOUND', detail: '"olga" removed it.' } }),
  });
  await refreshPage(page.client);
  expect(screen.getByRole('heading', { name: 'Deleted' })).toBeDefined();
  expect(screen.getByText('"olga" removed it.')).toBeDefined();
  expect(screen.queryByRole('button', { name: 'Pause' })).toBeNull();
});

it("shows every time in the schedule's zone", async () => {
  await show({
    timing: { cron: '0 3 * * *', zone: 'Asia/Tokyo', startAtMs: AT_MS, endAtMs: AT_MS },
    paused: { actor: 'ada', sinceMs: AT_MS },
    actions: [{ kind: 'backfill', actor: 'ada', atMs: AT_MS, backfill: { fromMs: AT_MS, toMs: AT_MS, jobs: 1 } }],
  });
  expect(document.body.textContent.match(/\d\d:\d\d:\d\d.{6}/g)).toEqual(Array(10).fill('11:00:00 GMT+9'));
});
