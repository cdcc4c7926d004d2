/** Applies the settings of a worker to the jobs that it claims. See docs/guides/retries.md#precedence. */
import type { Backoff, LeasedJob, OptionLevel, PresetOption } from '@holdfast/contract';
import { BUILT_IN_LEVELS, levelOf, UNRECORDED_LEVELS, withLevel } from '@holdfast/contract/internal';
import { type JobDefaults, plainDefaults } from '../job-options/job-options.js';
import { queuePartOf, withMetaLevel } from '../queue-settings/rules/job-defaults.js';
import { declaredRules } from '../queue-settings/rules/rule-table.js';
import type { Writable } from '../runtime/writable.js';
import { checkedRetries } from '../steps/step-policy.js';
import type { EffectiveJob } from './effective-job.js';
import { builtInLimitOf, hasBuiltInAttempts } from './retries/built-in-attempts.js';

/** A stored job has its place in the queue, so its priority cannot change. */
type Option = Exclude<PresetOption, 'priority'>;
type Values = Required<Omit<JobDefaults, 'backoff'>> & { readonly backoff: Backoff };
type Setting<Name extends Option> = { readonly value: Values[Name]; readonly level: OptionLevel };
type Settings = { readonly [Name in Option]?: Setting<Name> };

/** Gives each option that neither a job's call nor its producer's queue has set the value of this worker. */
export class EffectiveOptions {
  readonly #store: object;
  readonly #ofWorker: Settings;
  /** By the defaults that this process has declared for a queue. */
  readonly #ofQueues = new WeakMap<JobDefaults, Settings>();
  readonly #rootTimeoutMs: number | undefined;

  /** @param root The `defaults` of the application. @param timeoutMs The worker's own option. */
  constructor(store: object, root: JobDefaults | undefined, timeoutMs: number | undefined) {
    this.#store = store;
    this.#ofWorker = {
      ...settingsOf(root, 'application'),
      ...settingsOf(timeoutMs ? { timeoutMs } : {}, 'application'),
    };
    this.#rootTimeoutMs = root?.timeoutMs;
  }

  /** Returns the same array if no job changes. */
  resolve(jobs: readonly LeasedJob[]): readonly EffectiveJob[] {
    let resolved: EffectiveJob[] | undefined;
    let settings = this.#ofWorker;
    for (let index = 0; index < jobs.length; index++) {
      const job = jobs[index]!;
      if (index === 0 || job.queue !== jobs[index - 1]!.queue) settings = this.#settingsFor(job.queue);
      const effective = withAttempts(withTimes(this.#withTimeoutLevel(job), settings), settings.maxAttempts);
      if (effective === job) continue;
      resolved ??= [...jobs];
      resolved[index] = effective;
    }
    return resolved ?? jobs;
  }

  /**
   * Earlier releases recorded a job's own timeout only if it equalled the application's default. Without that record,
   * such a value is the default, and a processor's timeout replaces it.
   */
  #withTimeoutLevel(job: LeasedJob): LeasedJob {
    const isCopy = job.timeoutMs !== undefined && job.timeoutMs === this.#rootTimeoutMs && !levelOf(job, 'timeoutMs');
    return isCopy ? copyAtLevel(job, 'timeoutMs', 'application') : job;
  }

  /** A job lacks the queue's defaults if it was enqueued before they were published. */
  #settingsFor(queue: string): Settings {
    const { defaults } = declaredRules(this.#store, queue);
    if (defaults === undefined) return this.#ofWorker;
    const known = this.#ofQueues.get(defaults);
    if (known !== undefined) return known;
    const settings = { ...this.#ofWorker, ...settingsOf(queuePartOf(defaults), 'queue') };
    this.#ofQueues.set(defaults, settings);
    return settings;
  }
}

function settingsOf(defaults: JobDefaults | undefined, level: OptionLevel): Settings {
  const { maxAttempts, retryForMs, backoff, timeoutMs } = plainDefaults(defaults);
  return {
    ...(maxAttempts !== undefined && { maxAttempts: { value: maxAttempts, level } }),
    ...(retryForMs !== undefined && { retryForMs: { value: retryForMs, level } }),
    ...(backoff && { backoff: { value: checkedRetries({ backoff }).backoff, level } }),
    ...(timeoutMs !== undefined && { timeoutMs: { value: Math.ceil(timeoutMs), level } }),
  };
}

function withTimes(stored: LeasedJob, { retryForMs, timeoutMs, backoff }: Settings): EffectiveJob {
  let job: Writable<EffectiveJob> = stored;
  if (replaces(retryForMs, job, 'retryForMs', job.meta?.retryForMs))
    job = {
      ...job,
      meta: withMetaLevel({ ...job.meta, retryForMs: retryForMs.value }, 'retryForMs', retryForMs.level),
    };
  // Nothing reads the level of a resolved timeout, and recording it would measurably slow down short jobs.
  if (replaces(timeoutMs, job, 'timeoutMs', job.timeoutMs)) job = { ...job, timeoutMs: timeoutMs.value };
  if (replaces(backoff, job, 'backoff', undefined)) {
    job = copyAtLevel(job, 'backoff', backoff.level);
    job.backoff = backoff.value;
    if (backoff.value.name !== undefined) job.backoffName = backoff.value.name;
    else delete job.backoffName;
  }
  return job;
}

function withAttempts(job: EffectiveJob, setting: Setting<'maxAttempts'> | undefined): EffectiveJob {
  const enqueuedMaxAttempts = job.maxAttempts;
  if (replaces(setting, job, 'maxAttempts', enqueuedMaxAttempts))
    return { ...copyAtLevel(job, 'maxAttempts', setting.level), maxAttempts: setting.value, enqueuedMaxAttempts };
  const maxAttempts = builtInLimitOf(job);
  if (maxAttempts === enqueuedMaxAttempts || !hasBuiltInAttempts(job)) return job;
  return { ...job, maxAttempts, enqueuedMaxAttempts };
}

/** A value whose level an earlier release did not record is kept. */
function replaces<Name extends Option>(
  setting: Setting<Name> | undefined,
  job: LeasedJob,
  option: Name,
  stored: Values[Name] | undefined,
): setting is Setting<Name> {
  if (setting === undefined) return false;
  const level = levelOf(job, option);
  return level === 'builtIn' || (level === 'application' && (setting.value !== stored || setting.level !== level));
}

function copyAtLevel(job: EffectiveJob, option: Exclude<Option, 'retryForMs'>, level: OptionLevel): EffectiveJob {
  const { levels = BUILT_IN_LEVELS } = job;
  if (levels === UNRECORDED_LEVELS || job.meta?.levels?.[option])
    return { ...job, meta: withMetaLevel(job.meta, option, level) };
  return { ...job, levels: withLevel(levels, option, level) };
}
