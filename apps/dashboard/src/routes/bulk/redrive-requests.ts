import type { BulkTarget } from '@holdfast/contract';
import type { BulkRequest } from './bulk-dialog.js';

/** The dialog that retries the selected jobs. */
export function redriveRequest(selection: BulkTarget['selection']): BulkRequest {
  return { kind: 'bulk', target: { action: { kind: 'redrive' }, selection } };
}

/** The dialog that retries all dead jobs, of one queue or of all. */
export function redriveAllRequest(queue?: string): BulkRequest {
  return redriveRequest({ filter: { state: 'dead', ...(queue !== undefined && { queue }) } });
}
