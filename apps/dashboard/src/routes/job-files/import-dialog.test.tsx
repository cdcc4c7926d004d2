import { cleanup, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi } from '../../testing/mock-api.js';
import { renderInPage } from '../../testing/render-in-page.js';
import ImportDialog from './import-dialog.js';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const LOST = { status: 504, body: {} };
const preview = (created: number) => ({
  body: { status: 'preview', jobs: 5, created, duplicates: 5 - created, queues: [], errors: [], errorCount: 0 },
});

async function chooseFile(responses: object[]) {
  mockApi({ 'POST import': () => responses.shift() });
  renderInPage(<ImportDialog onClose={() => {}} />);
  await userEvent.upload(await screen.findByLabelText('JSON Lines file'), new File(['{}'], 'jobs.jsonl'));
}

it('shows what is left to import after a lost response', async () => {
  await chooseFile([preview(5), LOST, preview(2)]);
  await screen.findByText('5 jobs will be enqueued.');
  await userEvent.click(screen.getByRole('button', { name: 'Import' }));
  await screen.findByText('2 jobs will be enqueued.');
  expect(screen.getByText('3 skipped')).toBeDefined();
});

it('does not take a failed preview for an import with an unknown outcome', async () => {
  await chooseFile([LOST, preview(5)]);
  const retry = await screen.findByRole('button', { name: 'Try again' });
  expect(screen.queryByText(/outcome is unknown/)).toBeNull();
  await userEvent.click(retry);
  await screen.findByText('5 jobs will be enqueued.');
});
