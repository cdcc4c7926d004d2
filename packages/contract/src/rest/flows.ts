import type { FlowDetail, FlowPage, FlowsRequest } from '../flow.js';
import type { ActionOutcome } from '../job-selection.js';
import type { ServerTime } from './shared.js';

/** GET flows */
export type FlowsQuery = FlowsRequest;

export interface FlowsResponse extends ServerTime, FlowPage {}

/** GET flows/:id */
export interface FlowResponse extends ServerTime {
  readonly flow: FlowDetail;
}

/** POST flows/:id/actions/retry, cancel (operator), remove (admin) */
export interface FlowActionBody {
  readonly reason?: string;
}

export interface FlowActionResponse extends ServerTime {
  readonly outcome: ActionOutcome;
}
