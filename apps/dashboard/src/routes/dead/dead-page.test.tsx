import { cleanup, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi } from '../../testing/mock-api.js';
import { renderInPage } from '../../testing/render-in-page.js';
import { actionText } from '../actions/action-text.js';
import DeadPage from './dead-page.js';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const GROUP = {
  ...{ fingerprint: 'a', errorClass: 'Error', message: 'timeout', count: 1_180, queues: [], names: [], samples: [] },
  ...{ firstDeadAtMs: 0, lastDeadAtMs: 0 },
};

async function showPage(meta: { readonly status?: number; readonly body: object }, address = '/dead') {
  const requests = mockApi({
    'GET meta': () => meta,
    'GET overview': () => ({
      body: { queues: [{ name: 'mail', counts: { dead: 1_180 } }], totals: { counts: { dead: 1_204 } } },
    }),
    'GET dead/groups': () => ({ body: { groups: [GROUP], total: { value: 1, relation: 'exact' } } }),
  });
  const { client } = renderInPage(<DeadPage />, address);
  await screen.findByRole('button', { name: 'Error timeout' });
  await waitFor(() => expect(client.isFetching()).toBe(0));
  return () => requests.filter(({ method }) => method === 'POST').map(({ body }) => body);
}

it.each([
  ['/dead', 'Retry all 1,204', { state: 'dead' }],
  ['/dead?queue=mail', 'Retry all 1,180', { state: 'dead', queue: 'mail' }],
])('plans a retry of all dead jobs that %s shows', async (address, name, filter) => {
  const posted = await showPage({ body: { role: 'operator' } }, address);
  await userEvent.click(screen.getByRole('button', { name }));
  await waitFor(() => expect(posted()).toMatchObject([{ act: { kind: 'redrive' }, selection: { filter } }]));
});

it.each([
  ['the user is a viewer', { body: { role: 'viewer' } }, 'Requires the operator role. Your role is viewer.'],
  ['the store is read-only', { body: { role: 'admin', readOnly: { because: 'It is a view.' } } }, actionText.readOnly],
  ['the role cannot be loaded', { status: 500, body: {} }, actionText.roleUnknown],
])('shows the errors, but explains that it cannot retry them, if %s', async (_, meta, reason) => {
  const posted = await showPage(meta);
  const button = screen.getByRole('button', { name: 'Retry all 1,204' });
  await userEvent.hover(button);
  expect((await screen.findByRole('tooltip')).textContent).toBe(reason);
  await userEvent.click(button);
  await userEvent.keyboard('R');
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(posted()).toEqual([]);
});
