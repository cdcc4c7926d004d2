import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { deadJob } from '../../testing/job-samples.js';
import { mockApi } from '../../testing/mock-api.js';
import { renderInPage } from '../../testing/render-in-page.js';
import { JobActionDialog } from './job-action-dialog.js';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

it.each([
  ['cancel', { total: 2, isHalfDone: true }, true],
  ['remove', { total: 2, isHalfDone: true }, true],
  ['cancel', { total: 1 }, false],
  ['redrive', { total: 2, isHalfDone: true }, false],
] as const)('warns of a half-done job for %s with the steps %j: %s', async (action, steps, warns) => {
  mockApi({ 'GET meta': () => ({ body: { role: 'admin', actor: 'ada', version: '0', features: {} } }) });
  renderInPage(
    <JobActionDialog request={{ kind: 'job', action, job: { ...deadJob(), acts: [] }, steps }} onClose={() => {}} />,
  );
  await screen.findByRole('dialog');
  expect(screen.queryByText('This job is half done') !== null).toBe(warns);
});
