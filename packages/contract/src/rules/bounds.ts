/**
 * The limits that all stores share, so that input accepted by one store is accepted by all. A store may have additional
 * limits.
 */
export const STORE_LIMITS = {
  queueNameBytesMax: 100,
  jobNameBytesMax: 100,
  workerNameBytesMax: 100,
  payloadBytesMax: 1024 * 1024,
  resultBytesMax: 256 * 1024,
  errorClassBytesMax: 255,
  errorMessageBytesMax: 8 * 1024,
  errorStackBytesMax: 8 * 1024,
  /** The JSON of an error's other fields. */
  errorDetailsBytesMax: 4 * 1024,
  metaBytesMax: 8 * 1024,
  runMetaBytesMax: 1024,
  progressBytesMax: 1024,
  logLineBytesMax: 1024,
  /** Only a job's most recent log lines are retained, up to this many lines and `logBytesMax` bytes. */
  logLinesMax: 100,
  logBytesMax: 16 * 1024,
  dedupeKeyBytesMax: 255,
  headerNameBytesMax: 255,
  /** Total size of one job's header names and values. */
  headersBytesMax: 8 * 1024,
  enqueueJobsMax: 10_000,
  /** Total size of the payloads and headers in one enqueue call. */
  enqueueBytesMax: 16 * 1024 * 1024,
  requestIdBytesMax: 200,
  /** The default of `retention.requestIds.ageMs`. */
  requestKeptMs: 24 * 3_600_000,
  /** The upper limit of `retention.requestIds.count`. */
  requestIdCountMax: 50_000_000,
  claimJobsMax: 1000,
  settleItemsMax: 10_000,
  /** Total size of the results in one ack call. */
  settleBytesMax: 16 * 1024 * 1024,
  actorBytesMax: 255,
  reasonBytesMax: 8 * 1024,
  leaseMsMin: 100,
  leaseMsMax: 24 * 3_600_000,
  waitMsMax: 3_600_000,
  /** About 50 days. Omit the timeout for anything longer. */
  timeoutMsMax: 4_294_967_295,
  delayMsMax: 10 * 366 * 86_400_000,
  /** The latest time that a JavaScript Date can represent. */
  runAtMsMax: 8_640_000_000_000_000,
  backoffMsMax: 4_294_967_295,
  backoffNameBytesMax: 100,
  priorityMax: 4_294_967_295,
  maxAttemptsMax: 4_294_967_294,
  pageRowsMax: 200,
  /** Jobs that a search may scan for one page. */
  pageScanMax: 1_000_000,
  pageScanDefault: 20_000,
  /** Jobs in one batch of a planned action. */
  pieceJobsMax: 1000,
  searchTextBytesMax: 500,
  /** Distinct error groups of dead jobs. Further errors share one catch-all group. */
  deadGroupsMax: 10_000,
  deadGroupSamples: 5,
  /** Counting the ready jobs ahead of a job stops at this number. */
  aheadMax: 1000,
  planQueuesMax: 100,
  /** A worker without leases is no longer listed if it has not claimed or extended for this long. */
  workerSeenMs: 600_000,
  workersMax: 1000,
  leaseExpiriesKept: 200,
  interruptedLeasesKept: 1000,
  /** Events buffered for subscribers that fall behind or reconnect. */
  eventsKept: 4096,
  entryNamespaceBytesMax: 100,
  entryKeyBytesMax: 1000,
  entryValueBytesMax: 1024 * 1024,
  /** The length of any list in a call on entries: keys, writes, the jobs of one write, or job ids. */
  entriesMax: 1000,
  /** Total size of the values in one page of entries. */
  entryPageBytesMax: 8 * 1024 * 1024,
  /** Total size of the values in one commit. */
  commitBytesMax: 16 * 1024 * 1024,
  scheduleKeyBytesMax: 200,
  /** Less than a job's limit, because every tick rewrites the schedule. */
  schedulePayloadBytesMax: 64 * 1024,
  groupBytesMax: 255,
  groupWeightMax: 100,
  limiterNameBytesMax: 100,
  /** Limiters that one queue can list. */
  queueLimitersMax: 10,
  /** The upper limit of `concurrency`, `rate.max` and `cost`. */
  limitAmountMax: 4_294_967_295,
  /** Scopes in one call of `limitUsage`. */
  usageScopesMax: 1000,
  noticeTagBytesMax: 100,
  flowJobsMax: 10_000,
  /** Dependencies in one flow, over all of its jobs. */
  flowEdgesMax: 100_000,
  flowKeyBytesMax: 200,
  flowNameBytesMax: 200,
  retentionCountMax: 10_000_000,
  retentionAgeMsMax: 100 * 366 * 86_400_000,
} as const;
