import type * as contract from '@holdfast/contract';
import {
  DEFAULT_BACKOFF,
  DEFAULT_COST,
  DEFAULT_MAX_ATTEMPTS,
  DEFAULT_PRIORITY,
  DEFAULT_RETENTION,
  DEFAULT_WEIGHT,
  STORE_LIMITS as LIMITS,
  requestIdBoundsOf,
} from '@holdfast/contract/rules';
import type * as core from '@holdfast/core';
import { checkedRun } from '@holdfast/core';
import { checkedChunk } from '@holdfast/core/internal';
import type * as testing from '@holdfast/testing';
import { describe, expect, it } from 'vitest';
import { undoWindowMs } from '../../src/admin/admin-options.js';
import { GRACE_MS } from '../../src/connection/open-store.js';
import type * as nestjs from '../../src/index.js';
import type { HoldfastTestingOptions } from '../../src/testing/holdfast-testing-options.js';
import { exactly, type KeysOf, numbersIn, rowsOf } from './reference-page.js';

// The options of the SQL stores are checked in packages/cli and packages/sql-store, which can import them.

type AsyncKeys = KeysOf<nestjs.HoldfastAsyncOptions | nestjs.RegisterQueueAsyncOptions>;
/** The deprecated aliases are listed in the glossary. */
type RelayKeys = Exclude<keyof core.StartOutboxRelayOptions, 'lookEveryMs' | 'retryRefusedEveryMs'>;
type TestingKeys = KeysOf<
  | HoldfastTestingOptions
  | testing.DrainOptions
  | testing.AdvanceOptions
  | testing.MemoryStoreOptions
  | testing.VirtualClockOptions
  | testing.FaultOptions
>;

/** The options under each heading. A section leaves out those for which it refers to another section. */
const SECTIONS = {
  forRoot: exactly<KeysOf<nestjs.HoldfastOptions | nestjs.OnConnection>>()(
    'store connection defaults steps limiters workers scheduler graceMs openTimeoutMs lockWaitMs globalEnhancers around onFailure tracing alerts history historyMaxAgeMs',
  ),
  Alerts: exactly<keyof nestjs.AlertOptions>()(
    'webhook notify label dashboardUrl heartbeatUrl thresholds redact redactPaths',
  ),
  registerQueue: exactly<Exclude<keyof nestjs.RegisterQueueOptions, keyof core.QueueOptions>>()(
    'name queueName connection isGlobal limits groups retention',
  ),
  'Async registration': exactly<Exclude<AsyncKeys, keyof nestjs.NamedQueue>>()(
    'useFactory inject useClass useExisting imports extraProviders',
  ),
  Backup: exactly<keyof core.BackupOptions>()('to credentials intervalMs keepMs restoreIfEmpty'),
  'Log store': exactly<keyof core.LogStoreOptions>()(
    'directory shared backup segmentBytes diskReserveBytes strictTail acceptDataLoss logger openTimeoutMs retention saveRetention',
  ),
  Queue: exactly<keyof core.QueueOptions>()('store defaults codec schemas'),
  Job: exactly<KeysOf<core.JobOptions | contract.EnqueueOptions>>()(
    'priority delayMs runAt runAtMs expiresInMs maxAttempts timeoutMs headers backoff dedupe group cost requestId transaction',
  ),
  Backoff: exactly<keyof contract.Backoff>()('kind baseMs maxMs jitter name'),
  Dedupe: exactly<keyof contract.Dedupe>()('key onConflict forMs delayMsMax until windowMs'),
  Limits: exactly<KeysOf<contract.LimitsByKind[keyof contract.LimitsByKind]>>()(
    'concurrency rate limiters weight ordered onDead perGroup',
  ),
  Rate: exactly<keyof contract.Rate>()('max perMs spread'),
  Schedule: exactly<Exclude<keyof nestjs.ScheduledOptions, keyof contract.ScheduledJobOptions>>()(
    'key name payload cron zone everyMs offsetMs startAtMs endAtMs runsMax missed lateMsMax missedMax overlap jitterMs disabled',
  ),
  Draft: exactly<Exclude<keyof core.DraftOptions, keyof core.JobOptions>>()('after ifFailed'),
  Flow: exactly<KeysOf<core.FlowOptions | core.FlowsOptions>>()('name requestId transaction store clock'),
  Batch: exactly<KeysOf<core.BatchOptions | core.BatchAddOptions>>()('callback name sealWithinMs requestId from'),
  Actions: exactly<KeysOf<contract.ActionOrigin | contract.PauseOptions>>()('actor reason forMs'),
  'Listing and cleaning': exactly<KeysOf<core.ListJobsOptions | core.CleanOptions>>()(
    'states name group onUndecodable state olderThanMs',
  ),
  Processor: exactly<keyof nestjs.ProcessorSettings>()(
    'queue connection autoStart concurrency concurrencyByName leaseMs timeoutMs retryOnError backoffs steps isolation file names',
  ),
  Process: exactly<keyof nestjs.ProcessOptions>()('concurrency chunk'),
  Chunk: exactly<keyof core.ChunkOptions>()('size waitMs'),
  Worker: exactly<Exclude<keyof core.StartWorkerOptions, keyof nestjs.ProcessorOptions>>()(
    'store queue handlers chunks handler graceMs name codec schemas wrapIsolated scheduler coordinator reportDeaths clock',
  ),
  Step: exactly<KeysOf<core.StepOptions | Parameters<core.Step['receive']>[1]>>()(
    'maxAttempts backoff messages timeoutMs key',
  ),
  Scheduler: exactly<keyof core.StartSchedulerOptions>()('store maintenanceMs unref id clock'),
  Coordinator: exactly<keyof core.StartCoordinatorOptions>()('store maintenanceMs unref clock'),
  Retention: exactly<KeysOf<contract.RetentionOptions | contract.RetentionBounds>>()(
    'completed cancelled dead queues flows requestIds count ageMs bytes',
  ),
  'Admin module': exactly<keyof nestjs.HoldfastAdminOptions>()(
    'path connections guards imports decorators users authorize allowLoopbackInDevelopment environment allowClone allowEnqueue undoWindowMs redactByDefault redactPaths redact',
  ),
  Outbox: exactly<keyof core.TableOutboxOptions | RelayKeys>()(
    'table codec queue outbox onError pollIntervalMs rowsMax retryRejectedEveryMs clock',
  ),
  'Health and metrics': exactly<KeysOf<nestjs.HealthLimits | nestjs.MetricsOptions>>()(
    'oldestReadyMsMax includeDeprecated',
  ),
  classSchema: exactly<keyof nestjs.ClassSchemaOptions>()('whitelist forbidNonWhitelisted groups'),
  Testing: exactly<TestingKeys>()(
    'inline replayAfterEachStep now connections attemptsMax timeoutMs patienceMs clock random retention ignoresTransactions wallMs times when',
  ),
};

const { completed, cancelled, dead } = DEFAULT_RETENTION;
const requestIds = requestIdBoundsOf(DEFAULT_RETENTION);

/** The numbers in an option's Default and Limits cells, in order. */
const NUMBERS: readonly (readonly [heading: keyof typeof SECTIONS, option: string, ...numbers: (number | null)[]])[] = [
  ['forRoot', 'graceMs', GRACE_MS, 0, LIMITS.leaseMsMax],
  ['registerQueue', 'queueName', LIMITS.queueNameBytesMax],
  ['Job', 'priority', DEFAULT_PRIORITY, 0, LIMITS.priorityMax],
  ['Job', 'delayMs', LIMITS.delayMsMax],
  ['Job', 'expiresInMs', 1, LIMITS.delayMsMax],
  ['Job', 'maxAttempts', DEFAULT_MAX_ATTEMPTS, 1, LIMITS.maxAttemptsMax],
  ['Job', 'timeoutMs', 1, LIMITS.timeoutMsMax],
  ['Job', 'headers', LIMITS.headersBytesMax],
  ['Job', 'group', LIMITS.groupBytesMax],
  ['Job', 'cost', DEFAULT_COST, 1, LIMITS.limitAmountMax],
  ['Job', 'requestId', LIMITS.requestIdBytesMax],
  ['Backoff', 'baseMs', DEFAULT_BACKOFF.baseMs, 0, LIMITS.backoffMsMax],
  ['Backoff', 'maxMs', DEFAULT_BACKOFF.maxMs, 0, LIMITS.backoffMsMax],
  ['Backoff', 'name', LIMITS.backoffNameBytesMax],
  ['Dedupe', 'key', LIMITS.dedupeKeyBytesMax],
  ['Dedupe', 'forMs', 1, LIMITS.delayMsMax],
  ['Dedupe', 'windowMs', 1, LIMITS.delayMsMax],
  ['Dedupe', 'delayMsMax', 1, LIMITS.delayMsMax],
  ['Limits', 'concurrency', 1, LIMITS.limitAmountMax],
  ['Limits', 'limiters', LIMITS.queueLimitersMax, LIMITS.limiterNameBytesMax],
  ['Limits', 'weight', DEFAULT_WEIGHT, 1, LIMITS.groupWeightMax],
  ['Rate', 'max', 1, LIMITS.limitAmountMax],
  ['Rate', 'perMs', 1, LIMITS.delayMsMax],
  ['Schedule', 'key', LIMITS.scheduleKeyBytesMax],
  ['Schedule', 'payload', LIMITS.schedulePayloadBytesMax],
  ['Flow', 'name', LIMITS.flowNameBytesMax],
  ['Flow', 'requestId', LIMITS.requestIdBytesMax],
  ['Batch', 'name', LIMITS.flowNameBytesMax],
  ['Batch', 'requestId', LIMITS.requestIdBytesMax],
  ['Actions', 'actor', LIMITS.actorBytesMax],
  ['Actions', 'reason', LIMITS.reasonBytesMax],
  ['Actions', 'forMs', 1, LIMITS.delayMsMax],
  ['Processor', 'concurrency', checkedRun({}).concurrency, 1, LIMITS.claimJobsMax],
  ['Processor', 'leaseMs', checkedRun({}).leaseMs, LIMITS.leaseMsMin, LIMITS.leaseMsMax],
  ['Processor', 'timeoutMs', 1, LIMITS.timeoutMsMax],
  ['Chunk', 'size', 1, LIMITS.claimJobsMax],
  ['Chunk', 'waitMs', checkedChunk('chunk', { size: 1 }).waitMs, 0, LIMITS.leaseMsMax],
  ['Worker', 'graceMs', GRACE_MS, 0, LIMITS.leaseMsMax],
  ['Worker', 'name', LIMITS.workerNameBytesMax],
  ['Retention', 'completed', completed.count, completed.ageMs],
  ['Retention', 'cancelled', cancelled.count, cancelled.ageMs],
  ['Retention', 'dead', dead.count, dead.ageMs],
  ['Retention', 'count', 0, LIMITS.retentionCountMax],
  ['Retention', 'ageMs', 1, LIMITS.retentionAgeMsMax],
  ['Retention', 'requestIds', requestIds.count, requestIds.ageMs, 1, LIMITS.requestIdCountMax],
  ['Admin module', 'undoWindowMs', undoWindowMs({}), 0, undoWindowMs({ undoWindowMs: Number.MAX_VALUE })],
];

describe('docs/reference/options.md', () => {
  it.each(Object.entries(SECTIONS))('lists exactly the options under "%s"', (heading, options) => {
    expect(new Set(rowsOf('options', heading).keys())).toEqual(new Set(options));
  });

  it('gives the defaults and limits that the code exports', () => {
    for (const [heading, option, ...numbers] of NUMBERS) {
      const [defaults, limits] = rowsOf('options', heading).get(option) ?? [];
      expect([...numbersIn(defaults), ...numbersIn(limits)], `${heading}: ${option}`).toEqual(numbers);
    }
  });

  it('gives the values of the fixed limits', () => {
    const documented = [...rowsOf('options', 'Fixed limits')].map(([name, [limit]]) => [name, ...numbersIn(limit)]);
    expect(documented).toHaveLength(18);
    expect(LIMITS).toMatchObject(Object.fromEntries(documented));
  });
});
