/**
 * Finds secrets in free text. The text comes from users and can be large, so every pattern takes linear time: an
 * unbounded repetition either completes the match, or cannot start again inside the text that it has scanned.
 */
import { endOfBracketed } from './bracketed-value.js';
import { REDACTED } from './redact-json.js';

/** A key that contains one of these words is treated as a secret. */
export const SECRET_WORDS =
  'pass(?:word|wd|phrase|code)|secret|token|(?:api|access|private)[-_]?key|authori[sz]ation|cookie|credential|session[-_]?id|card[-_]?number';
/** These count only as a complete key. */
const SECRET_NAMES = 'pass|pwd|auth|jwt|pin|cvv|cvc|ssn|iban';
export const SECRET_KEY = new RegExp(`${SECRET_WORDS}|^(?:${SECRET_NAMES})$`, 'i');
const COUNT_WORDS = 'tokens|token[-_ ]?count';
/** A number under such a key is a count, as in the usage of a language model. */
export const COUNT_KEY = new RegExp(`(?:${COUNT_WORDS})$`, 'i');
/** A whole match of `SECRET_IN_TEXT`. */
const COUNT_IN_TEXT = new RegExp(String.raw`^(?:${COUNT_WORDS})[\\"'\s]*(?:=>|[:=])\s*\d+[)\]}.]*$`, 'i');
/** Excludes "secretary" and error class names, such as `TokenExpiredError:` at the start of a stack trace. */
const KEY_IN_TEXT = String.raw`(?:${SECRET_WORDS})[\w-]{0,40}(?<!Error|Exception|secretary)|(?<![a-z])(?:${SECRET_NAMES})`;
/**
 * A value that is quoted, quoted with escapes (nested JSON), preceded by an auth scheme, or bare. It may be truncated.
 * For a bracketed value, only the opening bracket is matched.
 */
const VALUE_IN_TEXT =
  /"[^"\\]*(?:\\[\s\S][^"\\]*)*"?|\\{1,8}"[^"]*"?|'[^']*'?|(?<bracket>[[{])|(?:Bearer|Basic|Token|Bot|ApiKey)\s[^\s,;&]+|[^\s,;&"']+/;
/** Text that precedes a host name. It distinguishes the host `auth:8080` from the secret `pin:8080`. */
const BEFORE_HOST = String.raw`:\/\/(?:[^\s/@]{1,300}@)?|\bE(?:CONNREFUSED|CONNRESET|NOTFOUND|TIMEDOUT|HOSTUNREACH|AI_AGAIN) `;
/** A port number. If an `@` follows, the text is `user:password` instead. */
const PORT = String.raw`:(?<=(?:${BEFORE_HOST})[\w.-]{1,100}:)\d{1,5}(?:[/?,;.)"'][^\s@]{0,200})?(?!\S)`;
/** `password=`, `"token": `, `'token' => ` */
const BEFORE_VALUE = String.raw`(?:${KEY_IN_TEXT})(?!${PORT})\\{0,8}["']?\s{0,3}(?:=>|[:=])\s{0,3}`;
/** Matches chained keys, so that in `credentials: password='…'` the second key is not mistaken for the value. */
const SECRET_IN_TEXT = new RegExp(
  String.raw`(${BEFORE_VALUE})(?:["']?[\w.-]{0,40}?${BEFORE_VALUE})*(?:${VALUE_IN_TEXT.source})`,
  'gi',
);
/** In `cookie: theme=dark; sid=…`, any of the cookies may be secret. */
const COOKIES = /(cookie\s{0,3}:\s{0,3})[^\s,;"']+(?:;\s?[^\s,;"']+)*/gi;
/** Allows `<` and `>`, because group messages replace digits with `<number>`. */
const BEARER = /\b((?:[Bb]earer|Basic)\s+)([\w.~+/=<>-]{8}[\w.~+/=<>-]*)/g;
/** `https://user:password@host`, `redis://:password@host` */
const URL_PASSWORD = /(\/\/[^\s:/@]{0,100}:)[^\s/@]{1,200}(?=@)/g;
/** In a query, more names indicate a secret. A short `code` or `key` is more likely a country or a sort order. */
const LINK_PARAMETER =
  /([?&#](?:amp;)?(?:(?:[\w-]{0,30}signature|sig|hmac|otp|sid|session)=|(?:(?:oob|auth|reset|invite|verification|confirmation)[-_]?)?(?:code|key)=(?=[^\s&#"']{6})))[^\s&#"']+/gi;
/** A parameter of a link inside another link: `?next=%2Freset%3Ftoken%3D…` */
const ENCODED_PARAMETER = new RegExp(
  String.raw`((?:${SECRET_WORDS}|signature|%(?:3F|26)(?:${SECRET_NAMES}|sig|otp|code|key))%3D)[^\s&"']+`,
  'gi',
);
const LINK = /https?:\/\/[^\s"'<>]+/gi;
/** In links such as `/reset-password/…` and `hooks.slack.com/…`, any later segment or parameter may be the secret. */
const AFTER_LINK_PURPOSE =
  /((?<![a-z])(?:reset|password|recover|verif|confirm|activat|invit|magic|token|(?:web)?hooks\b)[^/?#]{0,40}[/?#])(.+)/i;
/** A long segment or value, unless it consists of lowercase words and small numbers, like the slug of an article. */
const RANDOM_PART = /(?<![^/=])(?!(?:(?:[a-z]{1,15}|\d{1,4})(?:[-_]|\b)){1,20}(?![\w-]))[\w%-]{16}[^/?&#)\],]*/g;
const JSON_WEB_TOKEN = /(?<![\w-])eyJ[\w-]+\.[\w-]*\.[\w.-]*[\w-]/g;
const PRIVATE_KEY = /(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----).*?(?=-----END|$)/gs;

/** Every secret needs one of these. Most strings in a payload have none, and skip the other patterns. */
const MAY_HAVE_SECRET = /[:=]|%3D|bearer|basic|eyJ|-----BEGIN/i;
/** Two plain words, as after "Forgot your password: " or "Bearer " in a sentence. */
const SENTENCE = /\p{L}\p{Ll}{0,13},? \p{L}{1,20}(?![^\s.,!?])/uy;
const LABELLED_WORD = /^[\w-]+:\s+\p{L}{1,14}$/u;
/** The word after "Basic" in "Basic subscription", which may be followed by an HTML tag. */
const PLAIN_WORD = /^(?:[A-Z]?[a-z]{2,20}\b[-/.]?){1,4}(?:$|<\/|<br)/;

/** The start of a URL's password, a JSON Web Token or a bearer token, at the end of a text. */
const UNFINISHED_SECRET =
  /(?<=\/\/[^\s:/@]{0,100}:)[^\s/@]{1,200}$|(?<![\w-])eyJ[\w.-]*$|(?<=\b[Bb]earer )[\w.~+/=-]{1,7}$/;
/** A JSON Web Token must fit into an HTTP header. */
const UNFINISHED_LENGTH_MAX = 8192;

/** `content` is written for people, so its sentences are kept. In errors and logs, any word may be a secret. */
type TextKind = 'content' | 'diagnostic';

export function redactText(text: string, kind: TextKind): string {
  if (!MAY_HAVE_SECRET.test(text)) return text;
  const masked = `$1${REDACTED}`;
  return withoutKeyedValues(text.replace(PRIVATE_KEY, masked), kind)
    .replace(COOKIES, (found, name: string, at: number, all: string) =>
      isSentence(all, at + name.length, kind) ? found : name + REDACTED,
    )
    .replace(BEARER, (found, scheme: string, value: string, at: number, all: string) => {
      const isProse = scheme.startsWith('Bearer') ? isSentence(all, at + scheme.length, kind) : PLAIN_WORD.test(value);
      return isProse ? found : scheme + REDACTED;
    })
    .replace(URL_PASSWORD, masked)
    .replace(LINK_PARAMETER, masked)
    .replace(ENCODED_PARAMETER, masked)
    .replace(JSON_WEB_TOKEN, REDACTED)
    .replace(LINK, withoutLinkSecrets);
}

/** Where the end of a text that is still being written may become a secret, or else the text's length. */
export function unfinishedSecretAt(text: string): number {
  return text.length - (UNFINISHED_SECRET.exec(text.slice(-UNFINISHED_LENGTH_MAX))?.[0].length ?? 0);
}

function withoutKeyedValues(text: string, kind: TextKind): string {
  let shown = '';
  let from = 0;
  SECRET_IN_TEXT.lastIndex = 0;
  for (let found = SECRET_IN_TEXT.exec(text); found !== null; found = SECRET_IN_TEXT.exec(text)) {
    const key = found[1]!;
    const valueAt = found.index + key.length;
    if (COUNT_IN_TEXT.test(found[0]) || (LABELLED_WORD.test(found[0]) && isSentence(text, valueAt, kind))) continue;
    shown += text.slice(from, valueAt) + REDACTED;
    from = SECRET_IN_TEXT.lastIndex;
    if (found.groups?.bracket !== undefined) from = endOfBracketed(text, from - 1);
    SECRET_IN_TEXT.lastIndex = from;
  }
  return shown + text.slice(from);
}

function withoutLinkSecrets(link: string): string {
  return link.replace(
    AFTER_LINK_PURPOSE,
    (_, purpose: string, rest: string) => purpose + rest.replace(RANDOM_PART, REDACTED),
  );
}

function isSentence(text: string, at: number, kind: TextKind): boolean {
  SENTENCE.lastIndex = at;
  return kind === 'content' && SENTENCE.test(text);
}
