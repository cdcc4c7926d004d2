import type { FlowState } from '@holdfast/contract';
import { StateBadge } from '../../components/data/state-badge.js';

export function FlowBadge({ state }: { readonly state: FlowState }) {
  return <StateBadge state={state === 'running' ? 'leased' : state} />;
}
