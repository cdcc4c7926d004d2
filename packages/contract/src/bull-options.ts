/** What replaces the options of Bull and BullMQ. A similar name is no guide: `jobId` is not `requestId`. */

const REMOVE = 'it has no equivalent, so remove it';
const SHARED = {
  connection: 'use store',
  redis: 'use store in forRoot()',
  url: 'use store in forRoot()',
  createClient: 'use store in forRoot()',
  prefix: 'use queueName in registerQueue(), or another store',
  configKey: 'use connection',
  telemetry: 'use tracing in forRoot()',
  metrics: 'use HoldfastMetrics',
  limiter: "use the queue's limits: { rate: { max, perMs } }",
  settings: 'use leaseMs and backoffs on the processor or worker',
};
const RETENTION = {
  removeOnComplete: "use the queue's retention: { completed: { count, ageMs } }",
  removeOnFail: "use the queue's retention: { dead: { count, ageMs } }",
};

/**
 * A name can mean different things in different places, so each section is named after an option that identifies its
 * place. The first section that applies and has the name wins.
 */
const ADVICE: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  // Schedules
  cron: {
    pattern: 'use cron',
    tz: 'use zone',
    every: 'use everyMs',
    offset: 'use offsetMs',
    delay: 'use offsetMs or startAtMs',
    startDate: 'use startAtMs',
    endDate: 'use endAtMs',
    limit: 'use runsMax',
    immediately: 'call queue.runScheduleNow() after queue.schedule()',
    repeat: 'set cron or everyMs directly',
    jobId: "the schedule's key identifies it",
  },
  // Schedules and the items of enqueueMany
  payload: { data: 'use payload', opts: 'put the options beside name and payload' },
  // Jobs and their defaults
  priority: {
    ...RETENTION,
    jobId: "use dedupe: { key } when you enqueue, with until: 'deleted' if a finished job must still hold its key",
    deduplication: 'use dedupe: { key } when you enqueue',
    debounce: 'use dedupe: { key } when you enqueue',
    delay: 'use delayMs when you enqueue',
    attempts: 'use maxAttempts, but for attempts: 1 set retryOnError: false on the processor or worker',
    timeout: 'use timeoutMs',
    repeat: 'use queue.schedule() or @Scheduled()',
    parent: 'use flows.enqueue() or step.spawn()',
    failParentOnFailure: 'this is the default in a flow, so remove it',
    ignoreDependencyOnFailure: "use ifFailed: 'run' on the parent",
    removeDependencyOnFailure: "use ifFailed: 'run' on the parent",
    continueParentOnFailure: REMOVE,
    lifo: REMOVE,
    keepLogs: REMOVE,
    sizeLimit: REMOVE,
    stackTraceLimit: REMOVE,
    timestamp: REMOVE,
  },
  // backoff
  baseMs: { type: 'use kind', delay: 'use baseMs' },
  // dedupe
  onConflict: {
    id: 'use key',
    ttl: 'use windowMs',
    replace: "use onConflict: 'replace'",
    extend: "use onConflict: 'debounce' with the job's delayMs",
    keepLastIfActive: "use onConflict: 'debounce'",
  },
  // Rate limits
  perMs: { duration: 'use perMs', groupKey: "use the job's group, and the queue's groups", bounceBack: REMOVE },
  // Retention
  ageMs: { age: 'use ageMs, in milliseconds instead of seconds' },
  // Processors
  autoStart: { autorun: 'use autoStart', name: 'use queue' },
  // Processors and workers
  leaseMs: {
    ...SHARED,
    ...RETENTION,
    attempts: "use maxAttempts in the queue's defaults",
    autorun: 'use createWorker(), and call start() later',
    lockDuration: 'use leaseMs',
    lockRenewTime: 'leases are renewed automatically, so set only leaseMs',
    stalledInterval: 'a job counts as stalled when its lease expires, so set only leaseMs',
    maxStalledCount: "use the job's maxAttempts, because a stall uses an attempt",
    maxStartedAttempts: "use the job's maxAttempts",
    useWorkerThreads: "use isolation: 'thread' with file",
    drainDelay: REMOVE,
    runRetryDelay: REMOVE,
    skipLockRenewal: REMOVE,
    skipStalledCheck: REMOVE,
  },
  // The module and queues
  defaults: {
    ...SHARED,
    ...RETENTION,
    attempts: 'use maxAttempts in defaults',
    defaultJobOptions: 'use defaults',
    processors: 'use a @Processor() class, with isolation and file for a separate process',
    extraOptions: 'for manualRegistration, set autoStart: false on the processor',
    forceDisconnectOnShutdown: REMOVE,
    streams: REMOVE,
  },
  // registerQueueAsync
  isGlobal: { configKey: SHARED.configKey },
};

/** Names that the configuration of an application is unlikely to use for anything else. */
const GOVERNING = new Set([
  ...Object.keys(RETENTION),
  'attempts',
  'autorun',
  'defaultJobOptions',
  'limiter',
  'lockDuration',
  'maxStalledCount',
  'maxStartedAttempts',
  'processors',
  'stalledInterval',
  'useWorkerThreads',
]);

/** Whether a queue or a worker that ignored this option would run its jobs differently than the caller expects. */
export function governsJobs(name: string, known: readonly string[]): boolean {
  return GOVERNING.has(name) && (known.includes('defaults') || known.includes('leaseMs'));
}

/** @param known The options that are valid where `name` was given. */
export function bullOptionAdvice(name: string, known: readonly string[]): string | undefined {
  return Object.entries(ADVICE).find(([place, advice]) => known.includes(place) && Object.hasOwn(advice, name))?.[1][
    name
  ];
}
