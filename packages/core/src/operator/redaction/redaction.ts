import type { Attempt, DeadGroup, JobDetail, JobError, JobHeaders, JobMeta, Payload } from '@holdfast/contract';
import { sourceHeaders, withoutMeta } from '@holdfast/contract/internal';
import { redactChunks } from './redact-chunks.js';
import { hasQuotedDetails, withDetailsInStack, withoutHiddenDetails } from './redact-details.js';
import { redactFlat } from './redact-flat.js';
import { REDACTED, redactJson, stringValues } from './redact-json.js';
import { ARRAY_INDEX, type JobPart, RedactPaths } from './redact-paths.js';
import { redactPattern } from './redact-pattern.js';
import { redactText, SECRET_KEY, withoutUnfinishedSecret } from './redact-text.js';

const AFTER_ERROR_CLASS = /(?<=: ).*/s;

/** The size of the cache of keys that have been tested against `SECRET_KEY`. */
const NAMES_MAX = 10_000;
const NAME_LENGTH_MAX = 100;
/** A shorter secret would often match ordinary words. */
const QUOTABLE_LENGTH_MIN = 6;
const QUOTABLE_MAX = 20;

type JobTexts = Pick<JobDetail, 'payload' | 'result' | 'headers' | 'meta' | 'progress' | 'attemptLog' | 'lastError'>;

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

/** See `HoldfastAdminSettings`. */
export interface RedactionOptions {
  readonly redactByDefault?: boolean;
  readonly redactPaths?: readonly string[];
  redact?(job: JobDetail): JobDetail;
}

/**
 * Hides values that look like secrets, and those selected with `redactPaths` or `redact`. Only the methods that take
 * a job apply `redact`, so views that show parts of jobs use `RedactedJobs` or `ErrorGroups`.
 */
export class Redaction {
  readonly #options: RedactionOptions;
  readonly hasPaths: boolean;
  readonly #paths: Readonly<Record<JobPart, RedactPaths>>;
  readonly #names = new Map<string, boolean>();

  constructor(options: RedactionOptions) {
    this.#options = options;
    const paths = options.redactPaths ?? [];
    this.hasPaths = paths.length > 0;
    this.#paths = {
      payload: new RedactPaths(paths, 'payload'),
      result: new RedactPaths(paths, 'result'),
      headers: new RedactPaths(paths, 'headers'),
    };
  }

  /** Whether there is a `redact` function, which may hide any field depending on any other. */
  get needsWholeJob(): boolean {
    return this.#options.redact !== undefined;
  }

  get hidesAnything(): boolean {
    return this.needsWholeJob || this.#options.redactByDefault !== false || this.hasPaths;
  }

  /** Whether the value at a path may be hidden, and so must not be searchable. A `redact` function may hide any path. */
  hides(path: string, part: JobPart = 'payload'): boolean {
    if (this.needsWholeJob) return true;
    const names = path.split('.');
    // A numeric first key may be an index into `richCodec` output, where any value can be at any index.
    if (ARRAY_INDEX.test(names[0] ?? '') && this.hidesAnything) return true;
    return names.some((_, index) => this.#isSecret(names.slice(0, index + 1), part));
  }

  /** Whether the jobs of this schedule may not show it, so that it must not be searchable. */
  hidesSchedule(key: string): boolean {
    return Object.keys(sourceHeaders({ schedule: { key, tickAtMs: 0 } })).some((name) => this.hides(name, 'headers'));
  }

  job(given: JobDetail): RedactedJob {
    const job = this.#byFunction(given);
    const payload = this.#payload(job.payload);
    const result = job.result === undefined ? undefined : this.#payload(job.result, 'result');
    const quotable = this.#hiddenStrings(job.payload, payload.value);
    const texts: JobTexts = {
      payload: payload.value,
      ...(result === undefined ? {} : { result: result.value }),
      ...(job.headers && { headers: this.#headers(job.headers) }),
      ...(given.meta && { meta: this.#meta(given, given.meta) }),
      ...(job.lastError === undefined ? {} : { lastError: this.error(job.lastError, quotable) }),
      ...this.progress(job),
      attemptLog: job.attemptLog.map((attempt) => this.#attempt(attempt, quotable)),
    };
    return {
      job: { ...job, ...texts },
      payloadRedacted: payload.redacted || job.payload !== given.payload,
      resultRedacted: result?.redacted === true || job.result !== given.result,
    };
  }

  /** `undefined` if `redact` throws, so that one job cannot fail a list. The job's own page reports the error. */
  tryJob(job: JobDetail): JobDetail | undefined {
    try {
      return this.job(job).job;
    } catch {
      return undefined;
    }
  }

  /** Redacts a value as if it were the job's result. The step's name counts as its key, as in `fetch-token`. */
  stepValue(job: JobDetail | undefined, step: string, result: Payload): Payload {
    const shown = this.#isSecretByDefault(step) ? undefined : this.#asPartOf(job, { result }).result;
    return shown === undefined ? JSON.stringify(REDACTED) : this.#payload(shown, 'result').value;
  }

  /** Redacts an error as if it were the job's last one. */
  stepError(job: JobDetail | undefined, lastError: JobError): JobError {
    let shown = this.#asLastError(job, lastError);
    if (this.needsWholeJob && hasQuotedDetails(shown))
      shown = withoutHiddenDetails(shown, this.#asLastError(job, withDetailsInStack(lastError)));
    if (job !== undefined) return this.error(shown, this.#hiddenStrings(job.payload, this.#payload(job.payload).value));
    // Without the payload, the values at the configured paths cannot be recognized in the message.
    return this.hasPaths ? { class: shown.class, message: REDACTED } : this.error(shown);
  }

  /** `undefined` if all values must be hidden, because the application's rules need a whole payload or result. */
  stream({ payload }: JobDetail): StreamRedaction | undefined {
    if (this.needsWholeJob || this.hasPaths) return undefined;
    let found: readonly string[] | undefined;
    // Most jobs have no stream, so the payload is not examined until there is a value.
    const quotable = (): readonly string[] => (found ??= this.#hiddenStrings(payload, this.#payload(payload).value));
    const withoutQuotable = (text: string): string =>
      quotable().reduce((rest, secret) => rest.replaceAll(secret, REDACTED), text);
    const unfinished = (text: string): string =>
      this.hidesAnything ? withoutUnfinishedSecret(text, quotable()) : text;
    const value = (json: string): string => {
      const shown = String(this.#payload(json, 'result').value);
      return redactJson(shown, () => false, withoutQuotable)?.text ?? withoutQuotable(shown);
    };
    return {
      text: (text) => this.text(text, quotable()),
      values: (values, mayContinue) =>
        redactChunks(values, (text) => withoutQuotable(this.content(mayContinue ? unfinished(text) : text))).map(value),
      unfinished,
    };
  }

  /** Applies `redact`, which cannot change Holdfast's own facts. */
  #byFunction(given: JobDetail): JobDetail {
    const { redact } = this.#options;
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
    const { redact } = this.#options;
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
    return { ...group, message: this.#pattern(group.message) };
  }

  /**
   * Redacts the label of an audit target or a bulk operation, which a process with other rules may have written. With
   * `redact`, the label is omitted: the function needs the job that had the error, which has been retried or deleted.
   */
  labelled<Stored extends { readonly errorLabel?: string }>(stored: Stored): Omit<Stored, 'errorLabel'> {
    const { errorLabel, ...rest } = stored;
    if (errorLabel === undefined || this.needsWholeJob) return rest;
    return { ...rest, errorLabel: errorLabel.replace(AFTER_ERROR_CLASS, (message) => this.#pattern(message)) };
  }

  /** Redacts a message that has placeholders. */
  #pattern(message: string): string {
    return this.#options.redactByDefault === false ? message : redactPattern(message);
  }

  /** @param quotable known secrets, which the text may contain without a key */
  text(text: string, quotable: readonly string[] = []): string {
    const shown = this.#options.redactByDefault === false ? text : redactText(text, 'diagnostic');
    return quotable.reduce((rest, secret) => rest.replaceAll(secret, REDACTED), shown);
  }

  /** The strings of a payload that were hidden because of their keys, and their lines, which a summary separates. */
  #hiddenStrings(payload: Payload, shown: Payload): string[] {
    if (payload === shown) return [];
    const visible = stringValues(String(shown));
    return [...stringValues(String(payload))]
      .filter((value) => value.length >= QUOTABLE_LENGTH_MIN && !visible.has(value) && this.content(value) === value)
      .sort((one, other) => other.length - one.length)
      .slice(0, QUOTABLE_MAX)
      .flatMap((value) => [...new Set([value, ...value.split('\n', QUOTABLE_MAX).map((line) => line.trim())])])
      .filter((text) => text.length >= QUOTABLE_LENGTH_MIN);
  }

  /** Redacts a string inside a payload, a result or a header. */
  content(text: string): string {
    return this.#options.redactByDefault === false ? text : redactText(text, 'content');
  }

  #payload(payload: Payload, part: JobPart = 'payload'): { readonly value: Payload; readonly redacted: boolean } {
    if (typeof payload !== 'string') return { value: payload, redacted: false };
    const flat = redactFlat(payload, (name) => this.#paths[part].lastNames.has(name) || this.#isSecretByDefault(name));
    const json = redactJson(
      flat,
      (path) => this.#isSecret(path, part),
      (text) => this.content(text),
    );
    if (json !== undefined) return { value: json.text, redacted: json.redacted || flat !== payload };
    const value = this.text(payload);
    return { value, redacted: value !== payload };
  }

  #headers(headers: JobHeaders): JobHeaders {
    return Object.fromEntries(
      Object.entries(headers).map(([name, value]) => [
        name,
        this.#isSecret([name], 'headers') ? REDACTED : this.content(value),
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

  #attempt(attempt: Attempt, quotable: readonly string[]): Attempt {
    const { error, lines } = attempt;
    return {
      ...attempt,
      ...this.progress(attempt),
      ...(error === undefined ? {} : { error: this.error(error, quotable) }),
      ...(lines === undefined
        ? {}
        : { lines: lines.map((line) => ({ ...line, text: this.text(line.text, quotable) })) }),
    };
  }

  /** Progress is JSON, so it is redacted like a payload. */
  progress({ progress }: { readonly progress?: string }): { readonly progress?: string } {
    return progress === undefined ? {} : { progress: String(this.#payload(progress).value) };
  }

  error<Kind extends Omit<JobError, 'class'>>(error: Kind, quotable?: readonly string[]): Kind {
    const { message, stack, steps, code } = error;
    return {
      ...error,
      message: this.text(message, quotable),
      ...(stack !== undefined && { stack: this.text(stack, quotable) }),
      ...(steps !== undefined && { steps: steps.map((step) => this.text(step, quotable)) }),
      ...(code !== undefined && { code: this.text(code, quotable) }),
    };
  }

  #isSecret(path: readonly string[], part: JobPart): boolean {
    return this.#isSecretByDefault(path.at(-1) ?? '') || this.#paths[part].has(path);
  }

  /** Cached, because a large payload repeats the same few keys thousands of times. */
  #isSecretByDefault(name: string): boolean {
    if (this.#options.redactByDefault === false) return false;
    const known = this.#names.get(name);
    if (known !== undefined) return known;
    const isSecret = SECRET_KEY.test(name);
    if (this.#names.size === NAMES_MAX) this.#names.clear();
    if (name.length <= NAME_LENGTH_MAX) this.#names.set(name, isSecret);
    return isSecret;
  }
}

/** `redact` may change its argument. Payloads are shared, because cloning would turn a Buffer into a Uint8Array. */
function copyOf({ payload, result, ...rest }: JobDetail): JobDetail {
  return { ...structuredClone(withoutMeta(rest)), payload, ...(result === undefined ? {} : { result }) };
}
