import { lazy, Suspense, useState } from 'react';
import { useFeature } from '../../api/meta.js';
import { missingFile } from '../../errors/chunk-load-error.js';
import { ActButton } from '../actions/action-button.js';

const EnqueueDialog = lazy(() => import('./enqueue-dialog.js').catch(missingFile));

/** Opens the enqueue form with `queue` selected. Absent unless the application allows enqueueing. */
export function EnqueueButton({ queue }: { readonly queue?: string | undefined }) {
  const [isOpen, setOpen] = useState(false);
  if (!useFeature('enqueue')) return null;
  return (
    <>
      <ActButton needs="admin" onAct={() => setOpen(true)}>
        Enqueue job
      </ActButton>
      <Suspense>{isOpen && <EnqueueDialog queue={queue} onClose={() => setOpen(false)} />}</Suspense>
    </>
  );
}
