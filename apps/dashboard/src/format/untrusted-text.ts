/**
 * Job names, errors and payloads are untrusted. React prevents markup injection, but invisible characters, bidi
 * controls and line breaks can still mislead a reader. This module replaces them with visible escapes.
 */

/** A run of ordinary text, or one escaped character. */
export interface TextPart {
  readonly text: string;
  readonly escaped: boolean;
}

// Control characters except tab and newline; soft hyphen; fillers and joiners; bidi marks, embeddings and isolates;
// line and paragraph separators; byte order mark; interlinear annotation; tag characters; lone surrogates.
const DECEPTIVE = [
  '\\u0000-\\u0008\\u000b-\\u001f\\u007f-\\u009f\\u00ad\\u034f\\u061c\\u115f\\u1160\\u17b4\\u17b5\\u180b-\\u180f',
  '\\u200b-\\u200f\\u2028-\\u202e\\u2060-\\u206f\\u3164\\ufeff\\uffa0\\ufff9-\\ufffb\\u{e0000}-\\u{e007f}\\p{Cs}',
].join('');
const IN_LINES = new RegExp(`[${DECEPTIVE}]`, 'gu');
const IN_ONE_LINE = new RegExp(`[${DECEPTIVE}\\t\\n]`, 'gu');
const SHORT_ESCAPES: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\r': '\\r', '\0': '\\0' };

/** Splits text into ordinary and escaped parts. If `lines` is true, tabs and newlines are not escaped. */
export function visibleParts(text: string, lines = false): readonly TextPart[] {
  const parts: TextPart[] = [];
  let from = 0;
  for (const match of text.matchAll(lines ? IN_LINES : IN_ONE_LINE)) {
    if (match.index > from) parts.push({ text: text.slice(from, match.index), escaped: false });
    parts.push({ text: escapeOf(match[0]), escaped: true });
    from = match.index + match[0].length;
  }
  if (from < text.length) parts.push({ text: text.slice(from), escaped: false });
  return parts;
}

/** Escapes deceptive characters in a plain string, for attributes such as `title` and `aria-label`. */
export function visibleText(text: string): string {
  return visibleParts(text)
    .map((part) => part.text)
    .join('');
}

/** Like `visibleText`, for a whole name. White space around it would make it look like another name. */
export function visibleName(name: string): string {
  return visibleText(escapeOuterSpace(name));
}

export function escapeOuterSpace(name: string): string {
  return name.replace(/^\s|\s$/g, escapeOf);
}

function escapeOf(character: string): string {
  const short = SHORT_ESCAPES[character];
  if (short !== undefined) return short;
  const code = character.codePointAt(0) ?? 0;
  return code > 0xffff ? `\\u{${code.toString(16)}}` : `\\u${code.toString(16).padStart(4, '0')}`;
}
