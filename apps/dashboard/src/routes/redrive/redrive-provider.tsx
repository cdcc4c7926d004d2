import { createContext, type ReactNode, useContext, useMemo, useState } from 'react';
import { useFeature } from '../../api/meta.js';
import { useActionDialog } from '../actions/action-dialog-provider.js';
import type { BulkRequest } from '../bulk/bulk-dialog.js';
import { RedriveDialog, type RedriveRequest } from './redrive-dialog.js';

const RedriveContext = createContext<(request: RedriveRequest) => void>(() => undefined);

/** Opens the bulk dialog for a retry request, or the simpler `RedriveDialog` if the server has no bulk operations. */
export function RedriveProvider({ children }: { readonly children: ReactNode }) {
  const [request, setRequest] = useState<RedriveRequest>();
  const supportsBulk = useFeature('bulk');
  const openActionDialog = useActionDialog();
  const openDialog = (next: RedriveRequest) => (supportsBulk ? openActionDialog(bulkRequest(next)) : setRequest(next));
  const dialog = useMemo(
    () => request !== undefined && <RedriveDialog request={request} onClose={() => setRequest(undefined)} />,
    [request],
  );
  return (
    <RedriveContext value={openDialog}>
      {children}
      {dialog}
    </RedriveContext>
  );
}

function bulkRequest(request: RedriveRequest): BulkRequest {
  const { onDone } = request;
  const selection =
    request.kind === 'ids'
      ? { ids: request.ids }
      : { filter: { state: 'dead' as const, ...(request.queue === undefined ? {} : { queue: request.queue }) } };
  return {
    kind: 'bulk',
    target: { action: { kind: 'redrive' }, selection },
    ...(onDone === undefined ? {} : { onDone }),
  };
}

export function useRedriveDialog(): (request: RedriveRequest) => void {
  return useContext(RedriveContext);
}
