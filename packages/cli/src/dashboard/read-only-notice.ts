import type { JobStore } from '@holdfast/contract';

export const READ_ONLY_FLAG =
  'The dashboard was started with --read-only. To make changes, restart it without that option.';

export function readOnlyNotice(view: JobStore): string {
  return `Read-only: all actions are rejected, and nothing is written. ${view.capabilities.readOnly?.because}`;
}
