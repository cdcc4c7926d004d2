import { createContext, type ReactNode, Suspense, useContext, useState } from 'react';
import { Dialog } from '../../components/overlays/dialog.js';
import { ErrorBoundary } from '../../errors/error-boundary.js';

type RenderDialog = (close: () => void) => ReactNode;

const text = { failed: 'The dialog could not be shown', close: 'Close' } as const;

const OpenDialog = createContext<(render: RenderDialog) => void>(() => undefined);

/**
 * Renders the open dialog outside the page, so that it keeps what was typed when a refresh, an error or navigation
 * removes the button that opened it. At most one is open at a time.
 */
export function DialogHost({ children }: { readonly children: ReactNode }) {
  const [current, setCurrent] = useState<{ readonly render: RenderDialog; readonly number: number }>();
  const open = (render: RenderDialog) => setCurrent((previous) => ({ render, number: (previous?.number ?? 0) + 1 }));
  const close = () => setCurrent(undefined);
  const frame = (error: ReactNode) => (
    <Dialog open title={text.failed} closeLabel={text.close} onClose={close}>
      {error}
    </Dialog>
  );
  return (
    <OpenDialog value={open}>
      {children}
      {current !== undefined && (
        <ErrorBoundary key={current.number} frame={frame}>
          <Suspense>{current.render(close)}</Suspense>
        </ErrorBoundary>
      )}
    </OpenDialog>
  );
}

/** Every dialog with a form is opened through this. Its props stay those of the moment at which it opened. */
export function useOpenDialog(): (render: RenderDialog) => void {
  return useContext(OpenDialog);
}
