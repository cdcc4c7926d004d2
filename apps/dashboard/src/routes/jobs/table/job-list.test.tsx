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

function List({ only = rows }: { only?: typeof rows }) {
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
  expect(heads().slice(1)).toEqual(['State', 'Job and payload', 'Queue', 'Attempt', 'When', 'Step or last error']);
  act(() => {
    for (const column of ['queue', 'error', 'priority', 'size', 'worker'] as const) toggleJobColumn(column);
  });
  expect(heads().slice(1)).toEqual(['State', 'Job and payload', 'Attempt', 'Priority', 'When', 'Size', 'Worker']);
  act(resetJobColumns);
  expect(heads().slice(1)).toEqual(['State', 'Job and payload', 'Queue', 'Attempt', 'When', 'Step or last error']);
});

it('renders markup in job names as text', () => {
  renderInPage(<List only={[deadJob({ id: 'abcde-9', name: '<img src=x onerror=alert(1)>\u202e' })]} />, '/jobs');
  const row = screen.getByRole('row', { name: /abcde-9/ });
  expect(within(row).getByText('<img src=x onerror=alert(1)>', { exact: false })).toBeDefined();
  expect(row.querySelector('img')).toBeNull();
  expect(within(row).getByText('\\u202e')).toBeDefined();
});

it('shows the match first, and then the values that tell the jobs apart', () => {
  const orders = rows.map((row, index) => ({
    ...row,
    payloadValues: [
      { path: 'user.name', text: '<b>Ada (', isMatch: true },
      { path: 'shop', text: 'eu' },
      { path: 'ids.0', text: `${index}` },
    ],
  }));
  renderInPage(<List only={orders} />);
  const cell = screen.getByRole('cell', { name: /name.*ids\s*1\s*shop\s*eu$/ });
  expect(cell.querySelector('mark')?.textContent).toBe('<b>Ada (');
});
