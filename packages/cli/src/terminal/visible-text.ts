/**
 * Characters that can control a terminal or disguise text: control characters, bidirectional and other format
 * characters, line and paragraph separators, and lone surrogates.
 */
const UNSAFE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;
/** Most text is printable ASCII, and this test is ten times faster. */
const PLAIN = /^[\x20-\x7e]*$/;
const UNSAFE_BUT_LINE_ENDS = /[^\P{Cc}\n]|[\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;

/** Replaces unsafe characters with JSON escapes. Use it for untrusted names and messages. */
export function visibleText(text: string): string {
  return PLAIN.test(text) ? text : text.replace(UNSAFE, escaped);
}

/** One line of terminal-safe JSON that parses to the same value. */
export function visibleJson(value: unknown): string {
  return visibleText(JSON.stringify(value));
}

/** Like `visibleJson`, but indented. */
export function visibleJsonLines(value: unknown): string {
  return JSON.stringify(value, null, 2).replace(UNSAFE_BUT_LINE_ENDS, escaped);
}

function escaped(character: string): string {
  let text = '';
  for (let index = 0; index < character.length; index++) {
    text += `\\u${character.charCodeAt(index).toString(16).padStart(4, '0')}`;
  }
  return text;
}
