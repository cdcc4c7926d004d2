import { hash } from 'node:crypto';
import type { Attempt, DeadGroup, JobDetail, JobError, JobHeaders, JobMeta, Payload } from '@holdfast/contract';
import { sourceHeaders, withoutMeta } from '@holdfast/contract/internal';
import { ARRAY_INDEX, isBlank, type JobPart, RedactPaths } from '../../codecs/redact-paths.js';
import { HiddenValues } from './hidden-values.js';
import { redactChunks } from './redact-chunks.js';
import { hasQuotedDetails, withDetailsInStack, withoutHiddenDetails } from './redact-details.js';
import { redactFlat } from './redact-flat.js';
import { REDACTED, redactJson } from './redact-json.js';
import { redactPattern } from './redact-pattern.js';
import { COUNT_KEY, redactText, SECRET_KEY, unfinishedSecretAt } from './redact-text.js';
import { type Change, removedValues } from './removed-values.js';

const AFTER_ERROR_CLASS = /(?<=: ).*/s;

/** The size of the cache of keys that have been tested against `SECRET_KEY`. */
const NAMES_MAX = 10_000;
const NAME_LENGTH_MAX = 100;

type JobTexts = Pick<JobDetail, 'payload' | 'result' | 'headers' | 'meta' | 'progress' | 'attemptLog' | 'lastError'>;

interface JobData {
  readonly payload: Payload;
  readonly result?: Payload | undefined;
  readonly headers?: JobHeaders | undefined;
}

/** A redacted job, and whether its payload or result was changed. */
export interface RedactedJob {
  readonly job: JobDetail;
  readonly payloadRedacted: boolean;
  readonly resultRedacted: boolean;
}

/** Redacts the streamed output of one job. */
export interface StreamRedaction {
  /** @param text consecutive strings, joined, so that a secret is found even if it spans them */
  text(text: string): string;
  /** @param values the JSON of all values that are not strings, so that a secret is found even if it spans them */
  values(values: readonly string[], mayContinue: boolean): string[];
  /** For text that may continue. Omits what may be the start of a secret, which the rules cannot recognize yet. */
  unfinished(text: string): string;
}

/** The label of an error group, and the rules that were applied to it. The field names are stored. */
export interface StoredLabel {
  readonly errorLabel?: string;
  readonly customRedaction?: true;
  readonly lacksPaths?: true;
}

/** See `HoldfastAdminSettings`. */
export interface RedactionOptions {
  readonly redactByDefault?: boolean;
  readonly redactPaths?: readonly string[];
  redact?(job: JobDetail): JobDetail;
}

/** The options that depend on a job, prepared for use. */
interface Rules {
  readonly version: string;
  readonly hasPaths: boolean;
  readonly paths: Readonly<Record<JobPart, RedactPaths>>;
  readonly redact: RedactionOptions['redact'];
  /** The steps of a job have many texts. */
  readonly hiddenValues: WeakMap<JobDetail, HiddenValues>;
}

/**
 * Hides values that look like secrets, and those selected with `redactPaths` or `redact`. Only the methods that take
 * a job apply `redact`, so views that show parts of jobs use `RedactedJobs` or `ErrorGroups`.
 */
export class Redaction {
  readonly #own: RedactionOptions;
  #rules: Rules;
  readonly #names = new Map<string, boolean>();

  constructor(options: RedactionOptions) {
    this.#own = options;
    this.#rules = rulesOf(options, {});
  }

  /** Applies these options in addition to its own, and in place of those that it has adopted before. */
  adopt(others: RedactionOptions): void {
    const rules = rulesOf(this.#own, others);
    if (rules.version !== this.version) this.#rules = rules;
  }

  /** Changes with the rules, so a cache of redacted texts includes it in its keys. */
  get version(): string {
    return this.#rules.version;
  }

  get hasPaths(): boolean {
    return this.#rules.hasPaths;
  }

  /** Unlike `needsWholeJob`, ignores an adopted function. */
  get hasOwnFunction(): boolean {
    return this.#own.redact !== undefined;
  }

  /** Whether there is a `redact` function, which may hide any field depending on any other. */
  get needsWholeJob(): boolean {
    return this.#rules.redact !== undefined;
  }

  get hidesAnything(): boolean {
    return this.needsWholeJob || this.#own.redactByDefault !== false || this.hasPaths;
  }

  /** Whether the value at a path may be hidden, and so must not be searchable. A `redact` function may hide any path. */
  hides(path: string, part: JobPart = 'payload'): boolean {
    if (this.needsWholeJob) return true;
    const names = path.split('.');
    // A numeric first key may be an index into `richCodec` output, where any value can be at any index.
    if (ARRAY_INDEX.test(names[0] ?? '') && this.hidesAnything) return true;
    // A count is searchable, and `RedactedSearch` discards the hits whose value is not a number.
    const isCount = (index: number): boolean => part === 'payload' && index === names.length - 1;
    return names.some((_, index) => this.#isSecret(names.slice(0, index + 1), part, isCount(index)));
  }

  /** Whether the jobs of this schedule may not show it, so that it must not be searchable. */
  hidesSchedule(key: string): boolean {
    return Object.keys(sourceHeaders({ schedule: { key, tickAtMs: 0 } })).some((name) => this.hides(name, 'headers'));
  }

  job(given: JobDetail): RedactedJob {
    const job = this.#byFunction(given);
    const data = this.#byKeys(job);
    const { inPayload, hidden } = this.#removed(given, data);
    // A list has only the payload of a job, and must show the same preview.
    const payload = inPayload.values.length === 0 ? data.payload : this.#payload(job.payload, 'payload', inPayload);
    const result = job.result === undefined ? undefined : this.#payload(job.result, 'result', hidden);
    const texts: JobTexts = {
      payload,
      ...(result !== undefined && { result }),
      ...(job.headers && { headers: this.#headers(job.headers, hidden) }),
      ...(given.meta && { meta: this.#meta(given, given.meta) }),
      ...(job.lastError === undefined ? {} : { lastError: this.error(job.lastError, hidden) }),
      ...this.progress(job, hidden),
      attemptLog: job.attemptLog.map((attempt) => this.#attempt(attempt, hidden)),
    };
    return {
      job: { ...job, ...texts },
      payloadRedacted: payload !== given.payload,
      resultRedacted: result !== given.result,
    };
  }

  /** The values that are hidden in the payload, the headers or the result of a job. */
  hiddenValues(job: JobDetail | undefined): HiddenValues {
    if (job === undefined) return HiddenValues.NONE;
    return this.#rules.hiddenValues.getOrInsertComputed(job, () => {
      // If `redact` throws, it may have wanted to hide any value.
      const { payload = '', result, headers } = this.#asPartOf(job, this.needsWholeJob ? {} : job);
      return this.#removed(job, this.#byKeys({ payload, result, headers })).hidden;
    });
  }

  /** Applies the rules that need no other part of the job. */
  #byKeys({ payload, result, headers }: JobData): JobData {
    return {
      payload: this.#payload(payload),
      result: result && this.#payload(result, 'result'),
      headers: headers && this.#headers(headers),
    };
  }

  #removed(stored: JobData, shown: JobData): Record<'inPayload' | 'hidden', HiddenValues> {
    const removedBy = (...changes: Change[]) => removedValues(changes, shown.payload, (text) => this.content(text));
    const inPayload = removedBy([stored.payload, shown.payload]);
    const headers: Change = [JSON.stringify(stored.headers), JSON.stringify(shown.headers)];
    return { inPayload, hidden: inPayload.and(removedBy([stored.result, shown.result], headers)) };
  }

  /** `undefined` if `redact` throws, so that one job cannot fail a list. The job's own page reports the error. */
  tryJob(job: JobDetail): JobDetail | undefined {
    try {
      return this.job(job).job;
    } catch {
      return undefined;
    }
  }

  /**
   * Redacts a value as if it were the job's result. The step's name counts as its key, as in `fetch-token`.
   * @param parent the job that has spawned this one, and may have passed it a hidden value under any key
   */
  stepValue(job: JobDetail | undefined, step: string, result: Payload, parent?: JobDetail): Payload {
    const isNumber = typeof result === 'string' && /^\d+$/.test(result);
    const shown = this.#isSecretByDefault(step, isNumber) ? undefined : this.#asPartOf(job, { result }).result;
    if (shown === undefined) return JSON.stringify(REDACTED);
    return this.#payload(shown, 'result', this.hiddenValues(job).and(this.hiddenValues(parent)));
  }

  /** Redacts an error as if it were the job's last one. @param parent as in `stepValue` */
  stepError(job: JobDetail | undefined, lastError: JobError, parent?: JobDetail): JobError {
    let shown = this.#asLastError(job, lastError);
    if (this.needsWholeJob && hasQuotedDetails(shown))
      shown = withoutHiddenDetails(shown, this.#asLastError(job, withDetailsInStack(lastError)));
    // Without the payload, the values at the configured paths cannot be recognized in the message.
    if (job === undefined && this.hasPaths) return { class: shown.class, message: REDACTED };
    return this.error(shown, this.hiddenValues(job).and(this.hiddenValues(parent)));
  }

  /** `undefined` if all values must be hidden, because the application's rules need a whole payload or result. */
  stream(job: JobDetail): StreamRedaction | undefined {
    if (this.needsWholeJob || this.hasPaths) return undefined;
    // Most jobs have no stream, so the payload is not examined until there is a value.
    const hidden = (): HiddenValues => this.hiddenValues(job);
    const unfinished = (text: string): string =>
      this.hidesAnything ? text.slice(0, Math.min(unfinishedSecretAt(text), hidden().finishedLength(text))) : text;
    const joined = (text: string, mayContinue: boolean) =>
      this.content(mayContinue ? unfinished(text) : text, hidden());
    return {
      text: (text) => this.text(text, hidden()),
      values: (values, mayContinue) =>
        redactChunks(values, (text) => joined(text, mayContinue)).map((json) =>
          String(this.#payload(json, 'result', hidden())),
        ),
      unfinished,
    };
  }

  /** Applies `redact`, which cannot change Holdfast's own facts. */
  #byFunction(given: JobDetail): JobDetail {
    const { redact } = this.#rules;
    if (redact === undefined) return given;
    const { meta: _meta, levels: _levels, runMeta: _runMeta, ...job } = redact(copyOf(given));
    const { levels, runMeta } = given;
    const attemptLog = this.#withoutHiddenDetails(given, this.#withErrorsAsLast(given, job.attemptLog));
    return { ...job, attemptLog, ...(levels !== undefined && { levels }), ...(runMeta && { runMeta }) };
  }

  #withoutHiddenDetails(given: JobDetail, attempts: readonly Attempt[]): readonly Attempt[] {
    if (!attempts.some(({ error }) => hasQuotedDetails(error))) return attempts;
    const attemptLog = given.attemptLog.map((attempt) =>
      attempt.error === undefined ? attempt : { ...attempt, error: withDetailsInStack(attempt.error) },
    );
    const shown = this.#asPartOf(given, { attemptLog }).attemptLog ?? [];
    const redacted = this.#withErrorsAsLast({ ...given, attemptLog }, shown);
    return attempts.map((attempt, index) =>
      attempt.error ? { ...attempt, error: withoutHiddenDetails(attempt.error, redacted[index]?.error) } : attempt,
    );
  }

  /** What `redact` hides in `lastError` is also hidden in the attempts whose errors it has left alone. */
  #withErrorsAsLast(given: JobDetail, attempts: readonly Attempt[]): readonly Attempt[] {
    const unchanged = new Set(given.attemptLog.map(({ error }) => error?.message));
    return attempts.map((attempt) =>
      attempt.error !== undefined && unchanged.has(attempt.error.message)
        ? { ...attempt, error: this.#asLastError({ ...given, attemptLog: [attempt] }, attempt.error) }
        : attempt,
    );
  }

  /** A stack repeats the message, so it is left out if only the message was changed. */
  #asLastError(job: JobDetail | undefined, lastError: JobError): JobError {
    const shown: JobError = this.#asPartOf(job, { lastError }).lastError ?? { class: REDACTED, message: REDACTED };
    const { stack, ...rest } = shown;
    return shown.message !== lastError.message && stack === lastError.stack ? rest : shown;
  }

  /** Applies `redact` to the job with these fields. Returns no fields if the job is gone or the function throws. */
  #asPartOf(job: JobDetail | undefined, fields: Partial<JobDetail>): Partial<JobDetail> {
    const { redact } = this.#rules;
    if (redact === undefined) return fields;
    try {
      return job === undefined ? {} : redact(copyOf({ ...job, ...fields }));
    } catch {
      return {};
    }
  }

  /** For a group that has no job to take its texts from. */
  group(group: DeadGroup): DeadGroup {
    const { frame: _frame, ...rest } = group;
    if (this.needsWholeJob) return { ...rest, errorClass: REDACTED, message: REDACTED };
    return { ...group, message: this.hasPaths ? REDACTED : this.#pattern(group.message) };
  }

  /** @param errorLabel redacted by these rules */
  labelToStore(errorLabel: string): StoredLabel {
    return {
      errorLabel,
      ...(this.hasOwnFunction && { customRedaction: true }),
      ...(!this.hasPaths && { lacksPaths: true }),
    };
  }

  /**
   * Redacts the label of an audit target or a bulk operation, which a process with other rules may have written.
   * `redact` and `redactPaths` need the job that had the error, so a label that was stored without them is omitted.
   */
  labelled<Stored extends StoredLabel>(stored: Stored): Omit<Stored, keyof StoredLabel> & { errorLabel?: string } {
    const { errorLabel, customRedaction, lacksPaths, ...rest } = stored;
    const lacksRules = (this.needsWholeJob && !customRedaction) || (this.hasPaths && lacksPaths);
    if (errorLabel === undefined || lacksRules) return rest;
    return { ...rest, errorLabel: errorLabel.replace(AFTER_ERROR_CLASS, (message) => this.#pattern(message)) };
  }

  /** Redacts a message that has placeholders. */
  #pattern(message: string): string {
    return this.#own.redactByDefault === false ? message : redactPattern(message);
  }

  /** @param hidden values that the text may quote without their key */
  text(text: string, hidden: HiddenValues = HiddenValues.NONE): string {
    return hidden.hide(text, this.#own.redactByDefault === false ? text : redactText(text, 'diagnostic'), true);
  }

  /** Redacts a string inside a payload, a result or a header. */
  content(text: string, hidden: HiddenValues = HiddenValues.NONE): string {
    return hidden.hide(text, this.#own.redactByDefault === false ? text : redactText(text, 'content'), false);
  }

  /** Returns the same payload if nothing in it is hidden. */
  #payload(payload: Payload, part: JobPart = 'payload', hidden: HiddenValues = HiddenValues.NONE): Payload {
    if (typeof payload !== 'string') return payload;
    const { lastNames } = this.#rules.paths[part];
    const json = redactJson(
      redactFlat(payload, (name, isNumber) => lastNames.has(name) || this.#isSecretByDefault(name, isNumber)),
      (path, isNumber) => this.#isSecret(path, part, isNumber),
      (text, kind) => (kind === 'number' ? (hidden.has(text) ? REDACTED : text) : this.content(text, hidden)),
    );
    return json ?? this.text(payload, hidden);
  }

  #headers(headers: JobHeaders, hidden?: HiddenValues): JobHeaders {
    return Object.fromEntries(
      Object.entries(headers).map(([name, value]) => [
        name,
        this.#isSecret([name], 'headers') ? REDACTED : this.content(value, hidden),
      ]),
    );
  }

  /** What a schedule or a gateway's client has supplied is left out if the rules would change it in a header. */
  #meta(job: JobDetail, meta: JobMeta): JobMeta {
    const sources = sourceHeaders(meta);
    if (Object.keys(sources).length === 0) return meta;
    const { headers } = this.#asPartOf(job, { headers: { ...job.headers, ...sources } });
    const isShown = ([key, fact]: [string, unknown]): boolean =>
      Object.entries(sourceHeaders({ [key]: fact })).every(
        ([name, value]) =>
          headers?.[name] === value &&
          !this.#isSecret([name], 'headers') &&
          // The default rules never hide the key of a schedule.
          (key === 'schedule' || this.content(value) === value),
      );
    return Object.fromEntries(Object.entries(meta).filter(isShown));
  }

  #attempt(attempt: Attempt, hidden: HiddenValues): Attempt {
    const { error, lines } = attempt;
    return {
      ...attempt,
      ...this.progress(attempt, hidden),
      ...(error === undefined ? {} : { error: this.error(error, hidden) }),
      ...(lines === undefined ? {} : { lines: lines.map((line) => ({ ...line, text: this.text(line.text, hidden) })) }),
    };
  }

  /** Progress is JSON, so it is redacted like a payload. */
  progress({ progress }: { readonly progress?: string }, hidden: HiddenValues): { readonly progress?: string } {
    return progress === undefined ? {} : { progress: String(this.#payload(progress, 'payload', hidden)) };
  }

  error<Kind extends Omit<JobError, 'class'>>(error: Kind, hidden?: HiddenValues): Kind {
    const { message, stack, steps, code } = error;
    return {
      ...error,
      message: this.text(message, hidden),
      ...(stack !== undefined && { stack: this.text(stack, hidden) }),
      ...(steps !== undefined && { steps: steps.map((step) => this.text(step, hidden)) }),
      ...(code !== undefined && { code: this.text(code, hidden) }),
    };
  }

  #isSecret(path: readonly string[], part: JobPart, isNumber = false): boolean {
    return this.#isSecretByDefault(path.at(-1) ?? '', isNumber) || this.#rules.paths[part].has(path);
  }

  #isSecretByDefault(name: string, isNumber: boolean): boolean {
    return this.#own.redactByDefault !== false && this.#isSecretKey(name) && !(isNumber && COUNT_KEY.test(name));
  }

  /** Cached, because a large payload repeats the same few keys thousands of times. */
  #isSecretKey(name: string): boolean {
    const known = this.#names.get(name);
    if (known !== undefined) return known;
    const isSecret = SECRET_KEY.test(name);
    if (this.#names.size === NAMES_MAX) this.#names.clear();
    if (name.length <= NAME_LENGTH_MAX) this.#names.set(name, isSecret);
    return isSecret;
  }
}

function rulesOf(own: RedactionOptions, adopted: RedactionOptions): Rules {
  const paths = [...new Set([own, adopted].flatMap(({ redactPaths = [] }) => redactPaths))].filter(
    (path) => !isBlank(path),
  );
  const redact = own.redact ?? adopted.redact;
  return {
    version: hash('sha1', JSON.stringify([paths, redact !== undefined])),
    hasPaths: paths.length > 0,
    paths: {
      payload: new RedactPaths(paths, 'payload'),
      result: new RedactPaths(paths, 'result'),
      headers: new RedactPaths(paths, 'headers'),
    },
    redact,
    hiddenValues: new WeakMap(),
  };
}

/** `redact` may change its argument. Payloads are shared, because cloning would turn a Buffer into a Uint8Array. */
function copyOf({ payload, result, ...rest }: JobDetail): JobDetail {
  return { ...structuredClone(withoutMeta(rest)), payload, ...(result === undefined ? {} : { result }) };
}
