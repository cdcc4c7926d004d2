import { cleanup, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import { mockApi } from '../../testing/mock-api.js';
import { dismissToasts, renderInPage } from '../../testing/render-in-page.js';
import { useResume } from './use-resume.js';

afterEach(() => {
  dismissToasts();
  cleanup();
  vi.unstubAllGlobals();
});

/** Mimics the command palette, which unmounts before the chosen command runs. */
function ClosesAndResumes({ onChosen }: { readonly onChosen: () => void }) {
  const resume = useResume();
  const choose = () => {
    onChosen();
    setTimeout(() => resume({ queue: 'mail' }));
  };
  return (
    <button type="button" onClick={choose}>
      Resume mail
    </button>
  );
}

function Page() {
  const [open, setOpen] = useState(true);
  return open ? <ClosesAndResumes onChosen={() => setOpen(false)} /> : null;
}

it('reports a failed resume after the calling component has unmounted', async () => {
  mockApi({ 'POST queues/resume': () => ({ status: 403, body: { requestId: 'r-1', detail: 'Permission denied.' } }) });
  renderInPage(<Page />);
  await userEvent.click(screen.getByRole('button', { name: 'Resume mail' }));
  await screen.findByText('Permission denied.');
  expect(screen.getByText('The action failed')).toBeDefined();
});
