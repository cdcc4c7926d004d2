import { BulkDialog, type BulkRequest } from '../bulk/bulk-dialog.js';
import { ClearHoldDialog, type ClearHoldRequest } from './clear-hold-dialog.js';
import { CloneDialog, type CloneRequest } from './clone-dialog.js';
import { useOpenDialog } from './dialog-host.js';
import { EraseDialog, type EraseRequest } from './erase-dialog.js';
import { JobActionDialog, type JobActionRequest } from './job-action-dialog.js';
import { PauseDialog, type PauseRequest } from './pause-dialog.js';

export type ActionRequest =
  JobActionRequest | BulkRequest | PauseRequest | CloneRequest | EraseRequest | ClearHoldRequest;

function ActionDialog({ request, onClose }: { readonly request: ActionRequest; readonly onClose: () => void }) {
  if (request.kind === 'job') return <JobActionDialog request={request} onClose={onClose} />;
  if (request.kind === 'pause') return <PauseDialog request={request} onClose={onClose} />;
  if (request.kind === 'clone') return <CloneDialog request={request} onClose={onClose} />;
  if (request.kind === 'erase') return <EraseDialog request={request} onClose={onClose} />;
  if (request.kind === 'clearHold') return <ClearHoldDialog request={request} onClose={onClose} />;
  return <BulkDialog request={request} onClose={onClose} />;
}

/** Opens the dialog of an action that several pages offer. */
export function useActionDialog(): (request: ActionRequest) => void {
  const openDialog = useOpenDialog();
  return (request) => openDialog((close) => <ActionDialog request={request} onClose={close} />);
}
