import type { ErrorDetails } from '../job-error.js';

/** A status or error code, with the label under which it is displayed. */
export interface ErrorCode {
  readonly label: 'status' | 'code';
  readonly value: string;
}

/** A name (`ECONNRESET`, `card_declined`), an SQLSTATE (`42P01`) or a small integer. Anything else may be an id. */
const CODE_VALUE = /^(?:[A-Za-z][\w.-]{1,47}|\d[\dA-Z]{4}|-?\d{1,5})$/;
/** A code in JSON or in the output of `util.inspect`. */
const CODE_FIELD = /[{,]\s?["']?(status|statusCode|status_code|code|errorCode|error_code)["']?:\s?["']?([\w.-]+)/g;

/** A word with digits that is short enough to be a code: `503`, `-111`, `42P01`, `E11000`, `ORA-00942`. */
const CANDIDATE = /(?<![\w.])-?(?:[A-Z]{1,4}-?)?\d[\dA-Z]{0,4}(?!\w|[.,]\d)/g;
const CONTEXT_LENGTH = 40;
const FAILURE_STATUS = /^(?:30[1278]|40\d|41[0-5]|42[1-9]|431|45[0-4]|499|50[0-8]|52\d|53[05]|55[0-4])$/;
const STATUS_WITH_REASON = new RegExp(
  '^(?:400 Bad|401 Unauth|402 Payment|403 Forbidden|404 Not Found|405 Method|408 Request|409 Conflict|410 Gone|' +
    '413 (?:Payload|Request|Content)|422 Unprocessable|429 Too|500 Internal|501 Not Impl|502 Bad|503 Service|504 Gateway)',
);
const VENDOR_CODE = /^(?:(?:ORA|PLS|TNS)-\d{5}|E\d{5})$/;
/** `code` counts only after certain words: a zip code or a discount code differs from job to job. */
const AFTER_LABEL = new RegExp(
  String.raw`(?:\b(?:status|errno|error|err|sqlstate|smtp|https?(?:/[\d.]+)?|signal)|` +
    String.raw`(?:^|[^\w\s]\s?|\b(?:status|error|err|exit|response|reply|result|return|http|sql|with)[\s_-]?)code)` +
    String.raw`[\s:=#([]{1,3}$`,
  'i',
);
const AFTER_RESPONSE = new RegExp(
  String.raw`(?:^|(?:\b(?:returned|responded|response|answered|replied|gave|got|received|failed|rejected|with|by)|` +
    String.raw`<url>|<path>|->)[\s:([]{1,3})$`,
  'i',
);
const BEFORE_UNIT = /^\s?(?:%|(?:ms|s|sec|seconds?|bytes?|[kmg]i?b|rows?|items?|records?|results?|jobs?|times)\b)/i;

export function isErrorCode(value: string): boolean {
  return CODE_VALUE.test(value);
}

/** The codes that an error had as properties. */
export function errorCodesOf({ status, code }: ErrorDetails): ErrorCode[] {
  return [...asCode('status', String(status ?? '')), ...asCode('code', code ?? '')];
}

/** Finds codes in the fields of an object that the message quotes, such as a response body. */
export function codesOfFields(message: string): ErrorCode[] {
  if (!message.includes('{')) return [];
  return [...message.matchAll(CODE_FIELD)].flatMap(([, key = '', value = '']) => asCode(key, value)).slice(0, 2);
}

/** Applies `replace` to the parts of a message between its status and error codes. */
export function replaceAroundCodes(message: string, replace: (part: string) => string): string {
  let result = '';
  let from = 0;
  for (const { 0: word, index } of message.matchAll(CANDIDATE)) {
    const end = index + word.length;
    if (!readsAsCode(message.slice(Math.max(0, index - CONTEXT_LENGTH), index), word, message.slice(end))) continue;
    result += replace(message.slice(from, index)) + word;
    from = end;
  }
  return result + replace(message.slice(from));
}

/** Returns a suffix, such as ` (code 23505)`, with the codes that the message does not already contain. */
export function codesSuffix(message: string, codes: readonly ErrorCode[]): string {
  if (codes.length === 0) return '';
  const words = new Set(message.split(/[^\w.-]+|\.(?!\w)/));
  const missing = codes.filter(({ value }) => !words.has(value) && words.add(value));
  return missing.length === 0 ? '' : ` (${listedCodes(missing)})`;
}

function readsAsCode(before: string, word: string, after: string): boolean {
  if (VENDOR_CODE.test(word) || STATUS_WITH_REASON.test(word + after)) return true;
  if (BEFORE_UNIT.test(after)) return false;
  return AFTER_LABEL.test(before) || (FAILURE_STATUS.test(word) && AFTER_RESPONSE.test(before));
}

function asCode(key: string, value: string): ErrorCode[] {
  return isErrorCode(value) ? [{ label: key.startsWith('status') ? 'status' : 'code', value }] : [];
}

export function listedCodes(codes: readonly ErrorCode[]): string {
  return codes.map(({ label, value }) => `${label} ${value}`).join(', ');
}
