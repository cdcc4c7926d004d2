import { createContext, type ReactNode, useContext, useState } from 'react';
import { BulkDialog, type BulkRequest } from '../bulk/bulk-dialog.js';
import { ClearHoldDialog, type ClearHoldRequest } from './clear-hold-dialog.js';
import { CloneDialog, type CloneRequest } from './clone-dialog.js';
import { EraseDialog, type EraseRequest } from './erase-dialog.js';
import { JobActionDialog, type JobActionRequest } from './job-action-dialog.js';
import { PauseDialog, type PauseRequest } from './pause-dialog.js';

export type ActionRequest =
  JobActionRequest | BulkRequest | PauseRequest | CloneRequest | EraseRequest | ClearHoldRequest;

const ActionDialogContext = createContext<(request: ActionRequest) => void>(() => undefined);

/**
 * Renders the confirmation dialog for any action requested through `useActionDialog`. At most one is open at a time.
 */
export function ActionDialogProvider({ children }: { readonly children: ReactNode }) {
  const [current, setCurrent] = useState<{ readonly request: ActionRequest; readonly number: number }>();
  const open = (request: ActionRequest) => setCurrent((previous) => ({ request, number: (previous?.number ?? 0) + 1 }));
  const close = () => setCurrent(undefined);
  return (
    <ActionDialogContext value={open}>
      {children}
      {current !== undefined && <ActionDialog key={current.number} request={current.request} onClose={close} />}
    </ActionDialogContext>
  );
}

function ActionDialog({ request, onClose }: { readonly request: ActionRequest; readonly onClose: () => void }) {
  if (request.kind === 'job') return <JobActionDialog request={request} onClose={onClose} />;
  if (request.kind === 'pause') return <PauseDialog request={request} onClose={onClose} />;
  if (request.kind === 'clone') return <CloneDialog request={request} onClose={onClose} />;
  if (request.kind === 'erase') return <EraseDialog request={request} onClose={onClose} />;
  if (request.kind === 'clearHold') return <ClearHoldDialog request={request} onClose={onClose} />;
  return <BulkDialog request={request} onClose={onClose} />;
}

export function useActionDialog(): (request: ActionRequest) => void {
  return useContext(ActionDialogContext);
}
