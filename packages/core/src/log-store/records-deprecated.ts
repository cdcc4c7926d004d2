// Deprecated aliases of released names.

export {
  /** @deprecated Use `exportedJobReader`. */
  exportedJobReader as wholeJobReader,
} from './engine/history/exported-job-reader.js';
export {
  /** @deprecated Use `rejectsEvent`. */
  rejectsEvent as refuses,
} from './state/jobs/job-state.js';
export {
  /** @deprecated Use `ACTION_PARTS`. */
  ACTION_PARTS as ACT_PARTS,
  /** @deprecated Use `ActionHead`. */
  type ActionHead as ActHead,
  /** @deprecated Use `ActionItem`. */
  type ActionItem as ActItem,
  /** @deprecated Use `ActionParts`. */
  type ActionParts as ActParts,
  /** @deprecated Use `actionBodyBytes`. */
  actionBodyBytes as actBodyBytes,
  /** @deprecated Use `actionBytes`. */
  actionBytes as actBytes,
  /** @deprecated Use `decodeAction`. */
  decodeAction as decodeAct,
  /** @deprecated Use `encodeActionHead`. */
  encodeActionHead as encodeActHead,
  /** @deprecated Use `encodeActionItem`. */
  encodeActionItem as encodeActItem,
} from './state/records/action-records.js';
export type {
  /** @deprecated Use `EnqueueResult`. */
  EnqueueResult as EnqueueAnswer,
} from './state/records/enqueue-result.js';
