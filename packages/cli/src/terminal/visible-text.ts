/**
 * Characters that can control a terminal or disguise text: control characters, bidirectional and other format
 * characters, line and paragraph separators, and lone surrogates.
 */
const UNSAFE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;
/** Most text is printable ASCII, and this test is ten times faster. */
const PLAIN = /^[\x20-\x7e]*$/;
const NOT_PLAIN = /[^\n\x20-\x7e]/g;

/** Replaces unsafe characters with JSON escapes. Use it for untrusted names and messages. */
export function visibleText(text: string): string {
  return PLAIN.test(text) ? text : text.replace(UNSAFE, escaped);
}

/** Also shows the white space around a name that is printed without quotes. */
export function visibleName(name: string): string {
  return visibleText(name).replace(/^\s|\s$/g, escaped);
}

/**
 * Writes JSON in printable ASCII, without changing its value. That is safe for a terminal, and survives a redirect in
 * Windows PowerShell, which decodes a program's output with the console's code page.
 */
export function asciiJson(json: string): string {
  return json.replace(NOT_PLAIN, escaped);
}

/** One line of JSON in printable ASCII. */
export function visibleJson(value: unknown): string {
  return asciiJson(JSON.stringify(value));
}

/** Like `visibleJson`, but indented. */
export function visibleJsonLines(value: unknown): string {
  return asciiJson(JSON.stringify(value, null, 2));
}

function escaped(character: string): string {
  let text = '';
  for (let index = 0; index < character.length; index++) {
    text += `\\u${character.charCodeAt(index).toString(16).padStart(4, '0')}`;
  }
  return text;
}
