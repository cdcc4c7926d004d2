import { createHash } from 'node:crypto';
import type { JobError } from '../job-error.js';
import { STORE_LIMITS as LIMITS } from './bounds.js';
import { codesOfFields, codesSuffix, errorCodesOf, replaceAroundCodes } from './error-codes.js';
import { generalStep, namedSteps, stepsOfError, stepsSuffix } from './error-steps.js';
import { memoizeRecent } from './memoize.js';
import { maskIds, maskLabelledIds, maskProviderIds } from './random-ids.js';
import { cutText } from './truncate.js';

/**
 * A fingerprint is `<version>-<hash>`, followed by `-<hash of the codes>` if the error has a status or error code, and
 * by `-s<hash of the steps>` if it names steps. SQL stores and bulk operations persist fingerprints, so a change to the
 * input of the first hash needs a new version. An error gets a later version only if that version's rules make a
 * difference to it. So most fingerprints never change, and a stored one never selects more jobs.
 */
const VERSION = 1;
/** Adds `maskIds`. */
const VERSION_WITH_IDS = 2;
/** Uses `PLACEHOLDERS` instead of `FIRST_PLACEHOLDERS`. */
const LATEST_VERSION = 3;
const HASH_HEX = 16;
const SUFFIX_HASH_HEX = 8;
/** Only the start of a message is used, because that is where causes differ. */
const MESSAGE_LENGTH_MAX = 500;
const MESSAGE_BYTES_MAX = 300;
const FRAMES = 3;
const STACK_LINES_MAX = 100;

/** What errors with the same cause have in common. */
export interface ErrorKind {
  readonly fingerprint: string;
  readonly errorClass: string;
  readonly message: string;
  readonly frame?: string;
}

/** The catch-all group for errors beyond `deadGroupsMax`. */
export const OTHER_ERRORS: ErrorKind = {
  fingerprint: `${VERSION}-other`,
  errorClass: 'Other',
  message: 'Errors beyond the maximum number of groups',
};

/** Every pattern runs in linear time. `sign` is a cheap pre-check that occurs in every match of its pattern. */
type Placeholder = readonly [pattern: RegExp, placeholder: string, sign?: RegExp] | ((text: string) => string);

const WEB_ADDRESS = [/\b[a-z][a-z0-9+.-]{1,20}:\/\/[^\s<>]+/gi, '<url>', /:\/\//] as const;
const MAIL_ADDRESS = [/[^\s<>@,;:()]{1,64}@[^\s<>@,;:()]{1,255}/g, '<address>', /@/] as const;
const IP_ADDRESS: Placeholder = [/\b\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}(?::\d{1,5})?\b/g, '<ip>'];
/** Not among `PLACEHOLDERS`, because that would change stored fingerprints. */
const IPV6_ADDRESS: Placeholder = [
  /(?<![\w:])(?:(?:[\da-f]{1,4}:){7}|(?:(?:[\da-f]{1,4}:){1,6}|:):)(?:[\da-f]{1,4}:){0,6}[\da-f]{1,5}\b/gi,
  '<ip>',
];

const QUOTED = /"[^"]*"|'[^']*'|`[^`]*`|“[^”]*”|«[^»]*»/g;
/** A letter of a script that has apostrophes. In Chinese, a quote between two letters is a quotation mark. */
const LETTER = String.raw`[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\p{M}]`;
/** Not the possessive in `send()'s`. */
const STARTS_WORD = String.raw`(?<!${LETTER}|\d)'(?!(?<=[)\]>"\x60]')s\s)`;
const ENDS_WORD = String.raw`'(?!${LETTER}|\d)`;
/** Like `QUOTED`, but the apostrophes in `can't`, `users'` and `l'envoi` neither open nor close a quotation. */
const QUOTED_IN_PROSE = new RegExp(
  [
    // After a word, a quote opens only a string literal, such as Python's `b'…'`, or a quotation without spaces.
    String.raw`(?<=(?<!${LETTER})[bruxEN])'[^']*(?<!\s)${ENDS_WORD}`,
    String.raw`(?<=${LETTER}|\d)'[^'\s]*(?<![=:([,])${ENDS_WORD}(?![^\s.,:;)\]}])`,
    String.raw`${STARTS_WORD}(?:[^']*${LETTER}'(?=${LETTER})){1,8}[^']*(?<!\s)${ENDS_WORD}`,
    `${STARTS_WORD}[^']*'`,
    QUOTED.source.replace("|'[^']*'", ''),
  ].join('|'),
  'gu',
);

/** Thai, Lao, Burmese, Khmer, Chinese and Japanese, with their punctuation. They have no spaces between words. */
const UNSPACED = String.raw`\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff\u3001-\u30ff\u3400-\u9fff\uff01-\uff9f`;
const HAS_UNSPACED = new RegExp(`[${UNSPACED}]`);
/** The sentence that continues after a URL. Words after a `/` or `=`, or before more of the URL, are part of it. */
const AFTER_URL = new RegExp(
  String.raw`(?:(?<=[a-z\d])[${UNSPACED}]|[，。：；！？（）、])(?:[^/=&@.]|\.(?![a-z\d]))*$`,
  'i',
);
const ASCII_ADDRESS = /(?<![\w.+'-])[\w.+'-]{1,64}@[a-z\d-]{1,63}(?:\.[a-z\d-]{1,63})+/gi;

const FIXED_FORMS: readonly Placeholder[] = [
  [/\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/gi, '<uuid>'],
  [/\b\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:[.,]\d{1,9})?)?(?:Z|[+-]\d\d:?\d\d)?)?/g, '<date>'],
  IP_ADDRESS,
  [/(?<![\w<])(?:[A-Za-z]:)?(?:[\\/][\w.@~+-]+){2,}[\\/]?/g, '<path>', /[\\/]/],
];
const HASHES: readonly Placeholder[] = [
  [/\b0x[0-9a-f]+\b/gi, '<hex>'],
  [/\b(?=[a-f]*\d)(?=\d*[a-f])[0-9a-f]{8,}\b/gi, '<hex>'],
];
/** Applied in order, so later patterns do not see what earlier ones replaced. */
const PLACEHOLDERS: readonly Placeholder[] = [
  [QUOTED_IN_PROSE, '<text>', /["'`“«]/],
  maskAddressesInProse,
  maskLabelledIds,
  ...FIXED_FORMS,
  maskProviderIds,
  ...HASHES,
];
const FIRST_PLACEHOLDERS: readonly Placeholder[] = [
  [QUOTED, '<text>'],
  WEB_ADDRESS,
  MAIL_ADDRESS,
  ...FIXED_FORMS,
  ...HASHES,
];
const BEFORE_VALUE = String.raw`\\{0,8}["']?\s{0,3}[:=]`;
/**
 * Matches wherever the default redaction can find a secret. Such a line keeps `FIRST_PLACEHOLDERS`, because the
 * redaction of group messages, in this release and in earlier ones, is written for their output.
 */
const MAY_HAVE_SECRET = new RegExp(
  [
    String.raw`(?:pass(?:w|phrase|code)|secret|token|(?:api|access|private)[-_]?key|authori|cookie|credential)[\w-]{0,50}${BEFORE_VALUE}`,
    String.raw`(?:(?:session[-_]?id|card[-_]?number)[\w-]{0,40}|(?<![a-z])(?:pass|pwd|auth|jwt|pin|cv[vc]|ssn|iban))${BEFORE_VALUE}`,
    String.raw`(?:bearer|basic)\s|eyJ[\w-]+\.|-----BEGIN|%3D|//[^\s:/@]{0,100}:[^\s/@]{1,200}@`,
    String.raw`[?&#](?:amp;)?[\w-]{0,30}(?:signature|sig|hmac|otp|sid|session|code|key)=`,
    String.raw`://\S*(?:reset|password|recover|verif|confirm|activat|invit|magic|token|hooks)`,
  ].join('|'),
  'i',
);
const NUMBER = /[+-]?\d+(?:[.,]\d+)*/g;

const FRAME_START = /^\s*at /;
const OUTSIDE_FRAME = /node_modules|\(node:|at node:|<anonymous>|\(native\)|internal\//;
const FRAME = /^\s*at (?:(?:async )?(?:new )?(.+?) \()?(.+?)(?::\d+)?(?::\d+)?\)?$/;

// Thousands of jobs often fail for one cause, with messages that differ only in an id. Their stack frames and hash
// input are identical, so both steps are memoized.
const framesBelowTitle = memoizeRecent((lines) => framesAmong(lines.split('\n', STACK_LINES_MAX - 1)));
const hashOf = memoizeRecent((text) => createHash('sha256').update(text).digest('hex'));
/** `generalStep` misses some ids, but it would not recognize an address with a placeholder in it. */
const stepWithoutIds = memoizeRecent((name) => generalStep(name.includes('@') ? name : maskIds(name)));

/**
 * Identifies the cause of an error by its class, its status and error codes, its steps, its message without the parts
 * that differ from job to job, and the innermost stack frames of the application, without line numbers.
 */
export function errorKind(error: JobError): ErrorKind {
  return kindOf(error, LATEST_VERSION);
}

/** Like `errorKind`, by the rules of the version that computed `fingerprint`. */
export function errorKindAs(fingerprint: string, error: JobError): ErrorKind {
  return kindOf(error, fingerprintVersion(fingerprint));
}

/** The version of the rules that computed a fingerprint. Those of a third-party store count as the first. */
export function fingerprintVersion(fingerprint: string): number {
  return [LATEST_VERSION, VERSION_WITH_IDS].find((version) => fingerprint.startsWith(`${version}-`)) ?? VERSION;
}

function kindOf(error: JobError, versionMax: number): ErrorKind {
  const stack = error.stack === undefined ? '' : cutText(error.stack, LIMITS.errorStackBytesMax);
  const frames = ownFrames(stack);
  const errorClass = cutText(error.class, LIMITS.errorClassBytesMax);
  const start = error.message.slice(0, MESSAGE_LENGTH_MAX);
  const { withoutCodes, withCodes, version: ofMessage } = generalMessages(start, error, versionMax);
  const patternOf = versionMax >= VERSION_WITH_IDS ? stepWithoutIds : generalStep;
  const names = stepsOfError({ ...error, message: start, stack });
  const steps = [...new Set(names.map(patternOf))];
  const hasStepIds = names.some((name) => patternOf(name) !== generalStep(name));
  const version = Math.max(ofMessage, hasStepIds ? VERSION_WITH_IDS : VERSION);
  const base = `${version}-${hashOf([errorClass, withoutCodes, ...frames].join('\n')).slice(0, HASH_HEX)}`;
  let fingerprint = withCodes === withoutCodes ? base : `${base}-${hashOf(withCodes).slice(0, SUFFIX_HASH_HEX)}`;
  let message = withCodes;
  if (steps.length > 0) {
    fingerprint += `-s${hashOf(steps.join('\n')).slice(0, SUFFIX_HASH_HEX)}`;
    for (const step of namedSteps(start))
      message = message.replace('The step <text>', () => `The step "${patternOf(step)}"`);
    message += stepsSuffix(message, steps);
  }
  const [frame] = frames;
  return frame === undefined ? { fingerprint, errorClass, message } : { fingerprint, errorClass, message, frame };
}

/** Whether `fingerprint` is `base` plus a hash of codes or steps, that is, a subgroup of `base`. */
export function refinesFingerprint(fingerprint: string, base: string): boolean {
  return fingerprint.startsWith(`${base}-`);
}

/** Replaces URLs, email addresses and IP addresses with the placeholders that groups use. */
export function maskAddresses(text: string): string {
  return withPlaceholders(text, [WEB_ADDRESS, MAIL_ADDRESS, IP_ADDRESS, IPV6_ADDRESS]);
}

function withPlaceholders(text: string, placeholders: readonly Placeholder[]): string {
  let general = text;
  for (const each of placeholders) {
    if (typeof each === 'function') general = each(general);
    else if (general.search(each[2] ?? each[0]) >= 0) general = general.replace(each[0], each[1]);
  }
  return general;
}

/** An address extends to the spaces around it, unless the language has none. */
function maskAddressesInProse(text: string): string {
  if (!HAS_UNSPACED.test(text)) return withPlaceholders(text, [WEB_ADDRESS, MAIL_ADDRESS]);
  return text
    .replace(WEB_ADDRESS[0], (url) => `<url>${AFTER_URL.exec(url)?.[0] ?? ''}`)
    .replace(MAIL_ADDRESS[0], (found) => {
      const masked = found.replace(ASCII_ADDRESS, '<address>');
      return HAS_UNSPACED.test(found) && !masked.includes('@') ? masked : '<address>';
    });
}

function generalMessages(start: string, error: JobError, versionMax: number) {
  const line = firstLine(start.trim());
  const { general, version } = generalLine(line, versionMax);
  const withCodes = tidied(replaceAroundCodes(general, withoutNumbers));
  const suffix = codesSuffix(withCodes, [...errorCodesOf(error), ...codesOfFields(line)]);
  return { withoutCodes: tidied(withoutNumbers(general)), withCodes: (withCodes + suffix).trimStart(), version };
}

function generalLine(line: string, versionMax: number): { general: string; version: number } {
  const first = withPlaceholders(line, FIRST_PLACEHOLDERS);
  if (versionMax === VERSION) return { general: first, version: VERSION };
  const second = maskIds(first);
  const withIds = versionMax === LATEST_VERSION ? withPlaceholders(line, PLACEHOLDERS) : first;
  const latest = withIds === first ? second : maskIds(withIds);
  if (differ(latest, second) && !MAY_HAVE_SECRET.test(line)) return { general: latest, version: LATEST_VERSION };
  return { general: second, version: differ(second, first) ? VERSION_WITH_IDS : VERSION };
}

/** A difference in the part that is cut off does not count. */
function differ(one: string, other: string): boolean {
  return one !== other && tidied(withoutNumbers(one)) !== tidied(withoutNumbers(other));
}

function withoutNumbers(text: string): string {
  return text.replace(NUMBER, '<number>');
}

function tidied(text: string): string {
  return cutText(text.replace(/\s{2,}|[^\S ]/g, ' ').trim(), MESSAGE_BYTES_MAX);
}

function firstLine(text: string): string {
  const end = text.indexOf('\n');
  return end < 0 ? text : text.slice(0, end);
}

function ownFrames(stack: string): readonly string[] {
  const title = firstLine(stack);
  if (FRAME_START.test(title)) return framesAmong(stack.split('\n', STACK_LINES_MAX));
  return framesBelowTitle(stack.slice(title.length + 1));
}

function framesAmong(lines: readonly string[]): readonly string[] {
  const frames: string[] = [];
  for (const line of lines) {
    if (frames.length === FRAMES) break;
    if (line.length > MESSAGE_LENGTH_MAX || !FRAME_START.test(line) || OUTSIDE_FRAME.test(line)) continue;
    const [, called = '', place = ''] = line.match(FRAME) ?? [];
    // Keep only the last two path components, because the install directory differs between machines.
    const file = place
      .replace(/^file:\/\//, '')
      .split(/[\\/]/)
      .slice(-2)
      .join('/');
    frames.push(`${called} ${file.replace(/\?.*$/, '').replace(/:\d+(:\d+)?$/, '')}`.trim());
  }
  return frames;
}
