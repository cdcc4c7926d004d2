import type { FlowDetail, FlowMember, FlowPage, FlowRow, FlowsRequest } from '../flow.js';
import type { Total } from '../job.js';
import type { ServerTime } from './shared.js';
import type { RedriveOutcome } from './steps.js';
import type { FailingJob, MayBeRetrying, WaitsForFailingJob } from './why.js';

/** GET flows */
export type FlowsQuery = FlowsRequest;

export interface FlowsResponse extends ServerTime, FlowPage {
  /** Newest first. A page searches at most 250,000 flows, so a short or empty one may still have a next one. */
  readonly flows: readonly (FlowRow & WaitsForFailingJob)[];
}

interface ShownMember extends FlowMember, MayBeRetrying {
  /** Present if this job is failing, for up to 50 jobs of a flow. */
  readonly failing?: FailingJob;
}

interface ShownFlow extends FlowDetail, WaitsForFailingJob {
  /** In the order of their keys. A batch lists only its callback, with the key `callback`. */
  readonly members: readonly ShownMember[];
  /** The number of jobs that are scheduled for a retry, if there are any. */
  readonly retrying?: Total;
}

/** GET flows/:id */
export interface FlowResponse extends ServerTime {
  readonly flow: ShownFlow;
}

/** POST flows/:id/actions/retry, cancel (operator), remove (admin) */
export interface FlowActionBody {
  readonly reason?: string;
}

export interface FlowActionResponse extends ServerTime {
  readonly outcome: RedriveOutcome;
}
