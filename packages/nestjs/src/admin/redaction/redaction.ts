import type { Attempt, DeadGroup, JobDetail, JobError, JobRow, LeaseRow, Payload } from '@holdfast/contract';
import { Inject, Injectable } from '@nestjs/common';
import { ADMIN_OPTIONS, type HoldfastAdminOptions } from '../admin-options.js';
import { ApiError } from '../http/api-error.js';
import { endOfBracketed } from './bracketed-value.js';
import { redactFlat } from './redact-flat.js';
import { REDACTED, redactJson } from './redact-json.js';

/** Anywhere in a name, these say that nobody should read its value on a screen. */
const SECRET_WORDS =
  'pass(?:word|wd|phrase|code)|secret|token|(?:api|access|private)[-_]?key|authori[sz]ation|cookie|credential|session[-_]?id|card[-_]?number';
/** These say it only on their own. */
const SECRET_NAMES = 'pass|pwd|auth|jwt|pin|cvv|cvc|ssn|iban';
const SECRET_KEY = new RegExp(`${SECRET_WORDS}|^(?:${SECRET_NAMES})$`, 'i');
/** `TokenExpiredError: …` is how a stack begins, and names no secret. */
const KEY_IN_TEXT = String.raw`(?:${SECRET_WORDS})[\w-]{0,40}(?<!Error|Exception)|(?<![a-z])(?:${SECRET_NAMES})`;
/** In quotes, in the escaped quotes of JSON within JSON, behind a scheme, or bare. Its end may be cut off. Of one in brackets only the first. */
const VALUE_IN_TEXT =
  /"[^"\\]*(?:\\[\s\S][^"\\]*)*"?|\\{1,8}"[^"]*"?|'[^']*'?|(?<bracket>[[{])|(?:Bearer|Basic|Token|Bot|ApiKey)\s[^\s,;&]+|[^\s,;&"']+/;
/** What stands before the name of a host. Without it `auth:8080` cannot be told from `pin:8080`. */
const BEFORE_HOST = String.raw`:\/\/(?:[^\s/@]{1,300}@)?|\bE(?:CONNREFUSED|CONNRESET|NOTFOUND|TIMEDOUT|HOSTUNREACH|AI_AGAIN) `;
/** Where an `@` follows, the two are user and password. */
const PORT = String.raw`:(?<=(?:${BEFORE_HOST})[\w.-]{1,100}:)\d{1,5}(?:[/?,;.)"'][^\s@]{0,200})?(?!\S)`;
/** `password=`, `"token": `, `'token' => ` */
const BEFORE_VALUE = String.raw`(?:${KEY_IN_TEXT})(?!${PORT})\\{0,8}["']?\s{0,3}(?:=>|[:=])\s{0,3}`;
/** In `credentials: password='…'` the second key must not be taken for the whole value of the first. */
const SECRET_IN_TEXT = new RegExp(
  String.raw`(${BEFORE_VALUE})(?:["']?[\w.-]{0,40}?${BEFORE_VALUE})*(?:${VALUE_IN_TEXT.source})`,
  'gi',
);
/** `cookie: theme=dark; sid=…`: any of them may be the secret. */
const COOKIES = /(cookie\s{0,3}:\s{0,3})[^\s,;"']+(?:;\s?[^\s,;"']+)*/gi;
/** In the message of a group its digits have become `<number>`. */
const BEARER = /\b(Bearer|Basic)\s+[\w.~+/=<>-]{8,}/g;
/** `https://user:password@host`, `redis://:password@host` */
const URL_PASSWORD = /(\/\/[^\s:/@]{0,100}:)[^\s/@]{1,200}(?=@)/g;
/**
 * In the message of a group quoted texts have become `<text>`. After an apostrophe, an escaped quote or a cut the wrong quotes were paired: a secret is
 * then left standing, and the key that would tell is gone.
 */
const AFTER_STRAY_QUOTE = /(?<=<text>)[^\s,.:;=)\]}].*|(?<=<text>\s?:\s?)["'].*/;

const ARRAY_INDEX = /^\d+$/;

/** Names of which is remembered whether they look like a secret. */
const NAMES_MAX = 10_000;
const NAME_LENGTH_MAX = 100;

type JobTexts = Pick<JobDetail, 'payload' | 'result' | 'headers' | 'progress' | 'attemptLog' | 'lastError'>;

/** A job as it may be shown, and whether anything was taken out of payload or result. */
export interface RedactedJob {
  readonly job: JobDetail;
  readonly payloadRedacted: boolean;
  readonly resultRedacted: boolean;
}

/** Takes out of everything that is shown what looks like a secret, or stands where the application says that one does. */
@Injectable()
export class Redaction {
  readonly #options: HoldfastAdminOptions;
  readonly #paths: readonly (readonly string[])[];
  /** Of each path the last name that a key can have; '' for one without any. */
  readonly #lastNames: ReadonlySet<string>;
  readonly #names = new Map<string, boolean>();

  constructor(@Inject(ADMIN_OPTIONS) options: HoldfastAdminOptions) {
    this.#options = options;
    this.#paths = (options.redactPaths ?? []).map((path) => path.split('.'));
    this.#lastNames = new Set(
      this.#paths.map((path) => path.findLast((name) => name !== '*' && !ARRAY_INDEX.test(name)) ?? ''),
    );
  }

  /** Whether what stands there may be hidden: then it cannot be searched either. A function may hide anything, in each job something else. */
  hides(path: string): boolean {
    if (this.#options.redact !== undefined) return true;
    const names = path.split('.');
    // In what `richCodec` writes, any value may stand there.
    if (ARRAY_INDEX.test(names[0] ?? '') && this.#hidesAnything) return true;
    return names.some((_, index) => this.#isSecret(names.slice(0, index + 1)));
  }

  job(given: JobDetail): RedactedJob {
    const { redact } = this.#options;
    const job = redact === undefined ? given : redact(given);
    const payload = this.#payload(job.payload);
    const result = job.result === undefined ? undefined : this.#payload(job.result);
    const texts: JobTexts = {
      payload: payload.value,
      ...(result === undefined ? {} : { result: result.value }),
      ...(job.headers === undefined ? {} : { headers: this.#headers(job.headers) }),
      ...this.#progress(job),
      attemptLog: job.attemptLog.map((attempt) => this.#attempt(attempt)),
    };
    return {
      job: { ...this.row(job), ...texts },
      payloadRedacted: payload.redacted,
      resultRedacted: result?.redacted ?? false,
    };
  }

  row<Row extends JobRow>(row: Row): Row {
    return row.lastError === undefined ? row : { ...row, lastError: this.#error(row.lastError) };
  }

  lease(lease: LeaseRow): LeaseRow {
    return { ...lease, ...this.#progress(lease) };
  }

  group(group: DeadGroup): DeadGroup {
    if (this.#options.redactByDefault === false) return group;
    return { ...group, message: this.text(group.message.replace(AFTER_STRAY_QUOTE, REDACTED)) };
  }

  text(text: string): string {
    if (this.#options.redactByDefault === false) return text;
    return withoutKeyedValues(text)
      .replace(COOKIES, `$1${REDACTED}`)
      .replace(BEARER, `$1 ${REDACTED}`)
      .replace(URL_PASSWORD, `$1${REDACTED}`);
  }

  #payload(payload: Payload): { readonly value: Payload; readonly redacted: boolean } {
    if (typeof payload !== 'string') return { value: payload, redacted: false };
    const flat = redactFlat(payload, (name) => this.#lastNames.has(name) || this.#isSecretByDefault(name));
    const json = redactJson(flat, (path) => this.#isSecret(path));
    if (json !== undefined) return { value: json.text, redacted: json.redacted || flat !== payload };
    const value = this.text(payload);
    return { value, redacted: value !== payload };
  }

  #headers(headers: Readonly<Record<string, string>>): Record<string, string> {
    return Object.fromEntries(
      Object.entries(headers).map(([name, value]) => [name, this.#isSecret([name]) ? REDACTED : value]),
    );
  }

  #attempt(attempt: Attempt): Attempt {
    const { error, lines } = attempt;
    return {
      ...attempt,
      ...this.#progress(attempt),
      ...(error === undefined ? {} : { error: this.#error(error) }),
      ...(lines === undefined ? {} : { lines: lines.map((line) => ({ ...line, text: this.text(line.text) })) }),
    };
  }

  /** JSON, as a payload mostly is. */
  #progress({ progress }: { readonly progress?: string }): { readonly progress?: string } {
    return progress === undefined ? {} : { progress: String(this.#payload(progress).value) };
  }

  #error<Kind extends Pick<JobError, 'message' | 'stack'>>(error: Kind): Kind {
    const { message, stack } = error;
    return { ...error, message: this.text(message), ...(stack === undefined ? {} : { stack: this.text(stack) }) };
  }

  get #hidesAnything(): boolean {
    return this.#options.redactByDefault !== false || this.#paths.length > 0;
  }

  #isSecret(path: readonly string[]): boolean {
    if (this.#isSecretByDefault(path.at(-1) ?? '')) return true;
    return this.#paths.some(
      (hidden) => hidden.length === path.length && hidden.every((name, index) => name === '*' || name === path[index]),
    );
  }

  /** A large payload has the same few names thousands of times. */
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

function withoutKeyedValues(text: string): string {
  let shown = '';
  let from = 0;
  SECRET_IN_TEXT.lastIndex = 0;
  for (let found = SECRET_IN_TEXT.exec(text); found !== null; found = SECRET_IN_TEXT.exec(text)) {
    shown += `${text.slice(from, found.index)}${found[1]}${REDACTED}`;
    from = SECRET_IN_TEXT.lastIndex;
    if (found.groups?.bracket !== undefined) from = endOfBracketed(text, from - 1);
    SECRET_IN_TEXT.lastIndex = from;
  }
  return shown + text.slice(from);
}

/** A search would tell what is not shown. @throws Refusal */
export function rejectRedactedPath(redaction: Redaction, path: string, field: string): void {
  if (!redaction.hides(path)) return;
  throw new ApiError(400, 'FIELD_REDACTED', `${field} leads to what may be redacted, so it is not searched.`, field);
}
