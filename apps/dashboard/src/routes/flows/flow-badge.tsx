import type { FlowsResponse } from '@holdfast/contract';
import { StateBadge } from '../../components/data/state-badge.js';

/** A running flow is shown as retrying while it waits for a failing job. */
export function FlowBadge({ flow: { state, failing } }: { readonly flow: FlowsResponse['flows'][number] }) {
  if (state === 'running' && failing !== undefined) return <StateBadge state="retrying" />;
  return <StateBadge state={state === 'running' ? 'leased' : state} />;
}
