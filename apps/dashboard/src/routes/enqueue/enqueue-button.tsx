import { lazy } from 'react';
import { useFeature } from '../../api/meta.js';
import { chunkLoadFailed } from '../../errors/chunk-load-error.js';
import { ActionButton } from '../actions/action-button.js';
import { useOpenDialog } from '../actions/dialog-host.js';

const EnqueueDialog = lazy(() => import('./enqueue-dialog.js').catch(chunkLoadFailed));

/** Opens the enqueue form with `queue` selected. Absent unless the application allows enqueueing. */
export function EnqueueButton({ queue }: { readonly queue?: string | undefined }) {
  const openDialog = useOpenDialog();
  if (!useFeature('enqueue')) return null;
  const open = () => openDialog((close) => <EnqueueDialog queue={queue} onClose={close} />);
  return (
    <ActionButton requiredRole="admin" onAction={open}>
      Enqueue job
    </ActionButton>
  );
}
