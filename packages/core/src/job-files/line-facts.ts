/** Reads the levels and the meta of a line. Workers trust both, so nothing in a file reaches them unchecked. */
import type { JobMeta, NewJob, OptionLevel, OptionLevels, PresetOption } from '@holdfast/contract';
import {
  levelOf,
  levelsToStore,
  META_OPTION_NAMES,
  META_OPTIONS,
  metaOptionsOf,
  oneOf,
  PACKED_OPTIONS,
  PRESET_OPTIONS,
  readJobFacts,
  STORE_LIMITS,
  textProblem,
  typeOnly,
  UNRECORDED_LEVELS,
  unknownOption,
  withLevel,
} from '@holdfast/contract/internal';
import type { JobLineFields } from './job-line.js';
import { invalidField, LineError } from './line-error.js';

type Fields = Readonly<Record<string, unknown>>;
type Check = readonly [expected: string, isValid: (value: unknown) => boolean];

const LEVELS: readonly OptionLevel[] = ['call', 'queue', 'application', 'builtIn'];
const TEXT: Check = ['a string', isText];
const POSITIVE: Check = ['a positive number', (value) => typeof value === 'number' && value > 0];
const FACTS: Record<keyof NonNullable<JobLineFields['meta']>, Check> = {
  expiresInMs: POSITIVE,
  codec: ["'rich'", (value) => value === 'rich'],
  schedule: ['an object with the key of a schedule and an integer tickAtMs', isTick],
  scheduleId: TEXT,
  sqsTypes: TEXT,
  sqsTraceHeader: TEXT,
  sqsDeduplicationId: TEXT,
  beanstalkTtrSeconds: POSITIVE,
};

/** Returns the job of a line with its levels and meta. @throws LineError */
export function withLineFacts(given: NewJob, fields: Fields): NewJob {
  // An `id` alone proves nothing, because the author of a file can give its lines ids.
  const isExport = fields.state != null || fields.enqueuedAt != null;
  const { headers: _, ...rest } = given;
  const isEarlierExport = isExport && fields.levels === undefined && areHeaders(given.headers);
  const job = isEarlierExport ? { ...rest, ...readJobFacts(UNRECORDED_LEVELS, given.headers) } : given;
  const meta: JobMeta = { ...job.meta, ...checkedMeta(fields) };
  const levels = checkedLevels(fields, meta);
  const isUnrecorded = isExport && PACKED_OPTIONS.some((option) => levels[option] === undefined);
  return withLevels({ ...job, levels: isUnrecorded ? UNRECORDED_LEVELS : levelsToStore(job) }, meta, levels);
}

/** Gives each level its usual place, so that a job has the same hash as before it was exported. */
function withLevels(job: NewJob, given: JobMeta, wanted: OptionLevels): NewJob {
  let meta = given;
  let levels = job.levels!;
  for (const [option, listed] of Object.entries(wanted) as [PresetOption, OptionLevel][]) {
    // These options have no built-in value, so someone has added the option to the line.
    const wasAdded = listed === 'builtIn' && (option === 'timeoutMs' ? job.timeoutMs !== undefined : option in meta);
    const level = wasAdded ? 'call' : listed;
    const packed = PACKED_OPTIONS.find((name) => name === option);
    if (packed !== undefined) levels = withLevel(levels, packed, level);
    const isRemoved = option === 'timeoutMs' ? job.timeoutMs === undefined : packed === undefined && !(option in meta);
    if (isRemoved || levelOf({ ...job, levels, meta }, option) === level) continue;
    meta = { ...meta, levels: { ...meta.levels, [option]: level } };
  }
  return { ...job, levels, ...(Object.keys(meta).length > 0 && { meta }) };
}

/** Keeps the facts that only a later release knows. */
function checkedMeta(fields: Fields): JobMeta {
  const { meta = {} } = fields;
  if (!isRecord(meta)) throw invalidField('meta', typeOnly(meta), 'an object');
  const misplaced = [...META_OPTION_NAMES, 'levels'].find((name) => name in meta);
  if (misplaced !== undefined) throw new LineError(`meta.${misplaced} is not allowed. Move it out of meta.`);
  for (const [name, [expected, isValid]] of Object.entries(FACTS)) {
    if (name in meta && !isValid(meta[name])) throw invalidField(`meta.${name}`, meta[name], expected);
  }
  for (const name of META_OPTION_NAMES) {
    const problem = fields[name] === undefined ? undefined : META_OPTIONS[name](fields[name]);
    if (problem !== undefined) throw new LineError(`${name} ${problem}.`);
  }
  return { ...meta, ...metaOptionsOf(fields) };
}

function checkedLevels({ levels = {} }: Fields, meta: JobMeta): OptionLevels {
  if (!isRecord(levels)) throw invalidField('levels', levels, 'an object such as {"maxAttempts":"call"}');
  for (const [option, level] of Object.entries(levels)) {
    if (!PRESET_OPTIONS.includes(option as PresetOption) && !Object.hasOwn(meta, option))
      throw new LineError(`levels.${option} ${unknownOption(option, PRESET_OPTIONS)}.`);
    if (!LEVELS.includes(level as OptionLevel)) throw invalidField(`levels.${option}`, level, oneOf(LEVELS));
  }
  return levels;
}

function isRecord(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function areHeaders(value: unknown): boolean {
  return isRecord(value) && Object.values(value).every((header) => typeof header === 'string');
}

function isText(value: unknown, bytesMax: number = STORE_LIMITS.metaBytesMax): boolean {
  return typeof value === 'string' && value !== '' && textProblem(value, bytesMax) === undefined;
}

function isTick(value: unknown): boolean {
  if (!isRecord(value) || !isText(value.key, STORE_LIMITS.scheduleKeyBytesMax)) return false;
  return Number.isSafeInteger(value.tickAtMs) && Number(value.tickAtMs) >= 0;
}
