import { lazy, Suspense, useState } from 'react';
import { useFeature } from '../../api/meta.js';
import { chunkLoadFailed } from '../../errors/chunk-load-error.js';
import { ActionButton } from '../actions/action-button.js';

const EnqueueDialog = lazy(() => import('./enqueue-dialog.js').catch(chunkLoadFailed));

/** Opens the enqueue form with `queue` selected. Absent unless the application allows enqueueing. */
export function EnqueueButton({ queue }: { readonly queue?: string | undefined }) {
  const [isOpen, setOpen] = useState(false);
  if (!useFeature('enqueue')) return null;
  return (
    <>
      <ActionButton requiredRole="admin" onAction={() => setOpen(true)}>
        Enqueue job
      </ActionButton>
      <Suspense>{isOpen && <EnqueueDialog queue={queue} onClose={() => setOpen(false)} />}</Suspense>
    </>
  );
}
