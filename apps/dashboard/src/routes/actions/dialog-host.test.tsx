import { cleanup, fireEvent, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { type ComponentType, lazy, useState } from 'react';
import { afterEach, expect, it, vi } from 'vitest';
import { Button } from '../../components/controls/button.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { chunkLoadFailed } from '../../errors/chunk-load-error.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { renderInPage } from '../../testing/render-in-page.js';
import { useOpenDialog } from './dialog-host.js';

afterEach(cleanup);

function Form({ onClose }: { readonly onClose: () => void }) {
  return (
    <Dialog open title="Form" closeLabel="Close" onClose={onClose}>
      <input aria-label="Note" />
    </Dialog>
  );
}

function Opener({ dialog: Shown = Form }: { readonly dialog?: ComponentType<{ onClose: () => void }> }) {
  const openDialog = useOpenDialog();
  return <Button onClick={() => openDialog((close) => <Shown onClose={close} />)}>Open</Button>;
}

function Page({ shortcut }: { readonly shortcut: () => void }) {
  const [isShown, setShown] = useState(true);
  useShortcuts({ r: shortcut });
  return (
    <>
      {isShown && <Opener />}
      <Button onClick={() => setShown(false)}>Refresh</Button>
    </>
  );
}

const open = () => userEvent.click(screen.getByRole('button', { name: 'Open' }));
const note = () => screen.getByRole<HTMLInputElement>('textbox', { name: 'Note' });
const leavesSilently = () => window.dispatchEvent(new Event('beforeunload', { cancelable: true }));

it.each([
  ['Escape', () => userEvent.keyboard('{Escape}')],
  ['a click outside', () => userEvent.click(document.documentElement)],
])('closes on %s only until a field is edited', async (_how, dismiss) => {
  renderInPage(<Opener />);
  await open();
  expect(leavesSilently()).toBe(true);
  await dismiss();
  expect(screen.queryByRole('dialog')).toBeNull();

  await open();
  await userEvent.type(note(), 'typed');
  await dismiss();
  expect(note().value).toBe('typed');
  expect(screen.getByRole('dialog').textContent).toContain('To discard your changes');
  expect(leavesSilently()).toBe(false);
  await userEvent.click(screen.getByRole('button', { name: 'Close' }));
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(leavesSilently()).toBe(true);
});

it('keeps a dialog whose button has gone, and ignores shortcuts behind it', async () => {
  const shortcut = vi.fn();
  renderInPage(<Page shortcut={shortcut} />);
  await open();
  await userEvent.type(note(), 'typed');
  fireEvent.click(screen.getByText('Refresh'));
  fireEvent.keyDown(document.body, { key: 'r' });
  expect([screen.queryByText('Open'), note().value, shortcut.mock.calls]).toEqual([null, 'typed', []]);
});

it('reports a dialog that cannot be loaded, and keeps the page', async ({ onTestFinished }) => {
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => logged.mockRestore());
  renderInPage(<Opener dialog={lazy(() => Promise.reject(new TypeError('failed to fetch')).catch(chunkLoadFailed))} />);
  await open();
  expect((await screen.findByRole('dialog')).textContent).toContain('could not be loaded');
  expect(screen.getByText('Open')).toBeDefined();
});
