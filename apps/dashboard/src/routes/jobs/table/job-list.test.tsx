import type { JobsResponse } from '@holdfast/contract';
import { act, cleanup, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { afterEach, expect, it } from 'vitest';
import { deadJob } from '../../../testing/job-samples.js';
import { renderInPage } from '../../../testing/render-in-page.js';
import { useJobSelection } from '../selection/selection.js';
import { resetJobColumns, toggleJobColumn } from './job-columns.js';
import { JobList } from './job-list.js';

afterEach(cleanup);

const rows = ['abcde-3', 'abcde-2', 'abcde-1'].map((id) => deadJob({ id }));
const pages = { cursor: undefined, number: 1, isLoading: false, next() {}, previous() {}, first() {} };

function List({ only = rows }: { only?: JobsResponse['rows'] }) {
  const selection = useJobSelection('all');
  const response = { rows: only, total: { value: only.length, relation: 'exact' as const }, serverTimeMs: 0 };
  return (
    <>
      <output aria-label="selected">{selection.ids.join()}</output>
      <JobList response={response} listKey="all" label="Jobs" pages={pages} empty={<p>None</p>} selection={selection} />
      <input aria-label="a field" />
    </>
  );
}

interface Control {
  drop: (id: string) => void;
}

function ShrinkingList({ control }: { readonly control: Control }) {
  const [left, setLeft] = useState(rows);
  control.drop = (id) => setLeft(left.filter((row) => row.id !== id));
  return <List only={left} />;
}

const focusedRow = () => document.activeElement?.closest('tr')?.dataset.row;

it('moves with j and k, opens with Enter and stops at the ends', async () => {
  const { history } = renderInPage(<List />, '/jobs?state=dead');
  await userEvent.keyboard('j');
  expect(focusedRow()).toBe('abcde-3');
  await userEvent.keyboard('jjjj');
  expect(focusedRow()).toBe('abcde-1');
  await userEvent.keyboard('k{Enter}');
  expect(history.at(-1)).toBe('/jobs?state=dead&job=abcde-2');
  await userEvent.keyboard('k');
  expect(history.at(-1)).toBe('/jobs?state=dead&job=abcde-3');
});

it('selects a row with x and a range with Shift', async () => {
  renderInPage(<List />, '/dead');
  await userEvent.keyboard('jx');
  expect(screen.getByLabelText('selected').textContent).toBe('abcde-3');
  const user = userEvent.setup();
  await user.keyboard('{Shift>}');
  await user.click(screen.getByRole('checkbox', { name: 'Select job abcde-1' }));
  await user.keyboard('{/Shift}');
  expect(screen.getByLabelText('selected').textContent).toBe('abcde-3,abcde-2,abcde-1');
  await user.click(screen.getByRole('checkbox', { name: 'Select all jobs of this page' }));
  expect(screen.getByLabelText('selected').textContent).toBe('');
});

it('ignores shortcuts typed in text fields', async () => {
  renderInPage(<List />, '/dead');
  await userEvent.type(screen.getByLabelText('a field'), 'jxk');
  expect(screen.getByLabelText('a field')).toHaveProperty('value', 'jxk');
  expect(screen.getByLabelText('selected').textContent).toBe('');
});

it('moves focus to the row that replaces a removed one', async () => {
  const control: Control = { drop: () => undefined };
  renderInPage(<ShrinkingList control={control} />, '/dead');
  await userEvent.keyboard('jj');
  act(() => control.drop('abcde-2'));
  expect(focusedRow()).toBe('abcde-1');
  act(() => control.drop('abcde-3'));
  expect(focusedRow()).toBe('abcde-1');
});

it('shows the selected columns and always the job column', () => {
  const heads = () => screen.getAllByRole('columnheader').map((head) => head.textContent);
  renderInPage(<List />, '/jobs');
  expect(heads().slice(1)).toEqual(['State', 'Job', 'Queue', 'Attempt', 'Duration', 'When']);
  act(() => {
    for (const column of ['queue', 'error', 'priority', 'size', 'worker'] as const) toggleJobColumn(column);
  });
  expect(heads().slice(1)).toEqual(['State', 'Job', 'Worker', 'Priority', 'Size', 'Attempt', 'Duration', 'When']);
  expect(screen.queryByText('refused')).toBeNull();
  act(resetJobColumns);
  expect(heads().slice(1)).toEqual(['State', 'Job', 'Queue', 'Attempt', 'Duration', 'When']);
});

it('renders markup in job names as text', () => {
  renderInPage(<List only={[deadJob({ id: 'abcde-9', name: '<img src=x onerror=alert(1)>\u202e' })]} />, '/jobs');
  const row = screen.getByRole('row', { name: /abcde-9/ });
  expect(within(row).getByText('<img src=x onerror=alert(1)>', { exact: false })).toBeDefined();
  expect(row.querySelector('img')).toBeNull();
  expect(within(row).getByText('\\u202e')).toBeDefined();
});

it('shows the match first, then the readable values that tell the jobs apart, and shortened ids last', () => {
  const orders = rows.map(({ lastError: _, ...row }, index) => ({
    ...row,
    payloadValues: [
      { path: 'user.name', text: '<b>Ada (', isMatch: true },
      { path: 'orderId', text: `${index}081e4bd-b126-4f66-af82-f4a1360765a0` },
      { path: 'customer', text: 'cus_NffrFeUfNV2Hib' },
      { path: 'placedAtMs', text: `179898276321${index}` },
      { path: 'gift', text: 'false' },
      { path: 'file', text: 'spring-2027-catalog' },
      { path: 'ids.0', text: `${index}` },
      { path: 'order.items.0.id', text: `${index}` },
    ],
  }));
  renderInPage(<List only={orders} />);
  const line = screen.getByRole('link', { name: /abcde-2/ }).nextElementSibling!;
  expect(line.textContent.replaceAll('\u00a0', ' ').split(' · ')).toEqual([
    'name <b>Ada (',
    'ids 1',
    'items.id 1',
    'file spring-2027-catalog',
    'gift false',
    'placedAtMs 1798982763211',
    'orderId 1081e4bd…',
    'customer cus_NffrFeUf…',
  ]);
  expect(line.querySelector('mark')?.textContent).toBe('<b>Ada (');
});

const step = { name: 'charge', kind: 'run', state: 'running', startedAtMs: 0 };
const waiting = (change) => ({ state: 'scheduled', attempts: 0, step: { ...step, state: 'waiting', ...change } });
const inDays = (days) => Date.now() + days * 86_400_000;

it.each([
  ['a dead job', { lastError: { class: 'Error', message: 'Gone' }, durationMs: 2_040 }, /Gonereceipts5\/52.04 s/],
  ['an error without a message', { lastError: { class: 'AbortError', message: '' } }, /AbortErrorreceipts/],
  ['a failed step', { state: 'scheduled', step, lastError: { class: 'E', message: 'No' } }, /Step: charge · No/],
  [
    'a job whose error names its step',
    { step, lastError: { class: 'E', message: 'The step "charge" failed.' } },
    /abcde-1The step "charge" failed/,
  ],
  ['an overdue job', { state: 'scheduled', runAtMs: inDays(-3.5) }, /3 d ago$/],
  ['a sleeping job', { ...waiting({ kind: 'sleep' }), runAtMs: inDays(3.5) }, /Sleeps in “charge”.*1\/5in 3 d$/],
  [
    'a job that waits for a message',
    { ...waiting({ kind: 'receive', messages: ['yes', 'no'] }), runAtMs: inDays(3.5) },
    /Waits for “yes” or “no” for up to 3 d.*ago$/,
  ],
  [
    'a running job',
    { state: 'leased', step, progress: '{"rows":4}', updatedAtMs: Date.now() - 7_230_000 },
    /Step: charge · Progress: \{"rows":4\}.*2 h( 1 min)?now$/,
  ],
  ['a running job among the slowest', { state: 'leased', durationMs: 185_400 }, /3 min 5 snow$/],
])('says how %s is doing', (_, change, expected) => {
  renderInPage(<List only={[deadJob({ lastError: undefined, payloadPreview: '{}', ...change })]} />);
  expect(screen.getByRole('row', { name: /abcde-1/ }).textContent).toMatch(expected);
});

it('shows the progress of a running job as a bar', () => {
  renderInPage(<List only={[deadJob({ state: 'leased', progress: '0.25' })]} />);
  expect(screen.getByRole('progressbar', { name: 'Progress' }).getAttribute('aria-valuenow')).toBe('0.25');
});
