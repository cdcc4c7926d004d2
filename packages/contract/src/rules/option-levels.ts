/**
 * Which level set each of a job's options. Those that stores apply take two bits each of `NewJob.levels`, so that a job
 * with a queue's defaults costs no more than a plain one. The levels of the others are in `JobMeta.levels`.
 */
import type { NewJob } from '../job.js';
import type { JobMeta, MetaOptions, OptionLevel, OptionLevels, PresetOption } from '../job-meta.js';
import { META_OPTION_NAMES } from './job-meta.js';

/** The order of both lists is stored. */
const LEVELS = ['builtIn', 'call', 'queue', 'application'] as const;
export const PACKED_OPTIONS = ['priority', 'maxAttempts', 'backoff', 'timeoutMs'] as const;
export const PRESET_OPTIONS: readonly PresetOption[] = [...PACKED_OPTIONS, ...META_OPTION_NAMES];

type PackedOption = (typeof PACKED_OPTIONS)[number];
type WithLevels = {
  readonly levels?: number | undefined;
  readonly timeoutMs?: number | undefined;
  readonly meta?: JobMeta | undefined;
};

/** What release 0.5.0 and earlier ones stored in the place of the levels. */
export const UNRECORDED_LEVELS = 0;
/**
 * The levels of a job that sets no option. The bits of `timeoutMs` count only if the job has one. They are never 0,
 * which keeps all levels apart from `UNRECORDED_LEVELS`.
 */
export const BUILT_IN_LEVELS = 0b11_00_00_00;
export const LEVELS_MAX = 0xff;

/** Returns the levels to store for a job. Without `NewJob.levels`, each option that it has was set by the call. */
export function levelsToStore(job: Pick<NewJob, PackedOption | 'levels'>): number {
  if (job.levels !== undefined) return job.levels;
  let levels = BUILT_IN_LEVELS;
  if ((job.priority ?? undefined) !== undefined) levels = withLevel(levels, 'priority', 'call');
  if (job.maxAttempts !== undefined) levels = withLevel(levels, 'maxAttempts', 'call');
  if ((job.backoff ?? undefined) !== undefined) levels = withLevel(levels, 'backoff', 'call');
  return job.timeoutMs === undefined ? levels : withLevel(levels, 'timeoutMs', 'call');
}

/** Levels that were not recorded stay so. */
export function withLevel(levels: number, option: PackedOption, level: OptionLevel): number {
  if (levels === UNRECORDED_LEVELS) return levels;
  const shift = shiftOf(option);
  const code = LEVELS.indexOf(option === 'timeoutMs' && level === 'builtIn' ? 'application' : level);
  return (levels & ~(0b11 << shift)) | (code << shift);
}

/** The field `levels` of a `LeasedJob` or `JobDetail`. */
export function levelsField(levels: number): { readonly levels?: number } {
  return levels === BUILT_IN_LEVELS ? {} : { levels };
}

/** @param job As a store returns it. @returns `undefined` if an earlier release stored the job without that level */
export function levelOf(job: WithLevels, option: PresetOption): OptionLevel | undefined {
  const { levels = BUILT_IN_LEVELS, meta } = job;
  if (meta?.levels?.[option] !== undefined) return meta.levels[option];
  const isAbsent = isPacked(option)
    ? option === 'timeoutMs' && job.timeoutMs === undefined
    : meta?.[option] === undefined;
  if (isAbsent) return 'builtIn';
  if (levels === UNRECORDED_LEVELS) return undefined;
  return isPacked(option) ? LEVELS[(levels >> shiftOf(option)) & 0b11] : 'call';
}

/** Returns every level that is known. */
export function levelsOf(job: WithLevels): OptionLevels {
  const levels = PRESET_OPTIONS.map((option) => [option, levelOf(job, option)]);
  return Object.fromEntries(levels.filter(([, level]) => level !== undefined));
}

/** Whether the value is the job's own, which no setting of a worker overrides. */
export function isOwnLevel(level: OptionLevel | undefined): boolean {
  return level === 'call' || level === 'queue';
}

function isPacked(option: PackedOption | keyof MetaOptions): option is PackedOption {
  return PACKED_OPTIONS.includes(option as PackedOption);
}

function shiftOf(option: PackedOption): number {
  return 2 * PACKED_OPTIONS.indexOf(option);
}
