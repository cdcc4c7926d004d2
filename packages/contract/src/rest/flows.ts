import type { FlowDetail, FlowPage, FlowsRequest } from '../flow.js';
import type { ServerTime } from './shared.js';
import type { RedriveOutcome } from './steps.js';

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
  readonly outcome: RedriveOutcome;
}
