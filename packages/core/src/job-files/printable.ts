/** Terminal control characters, bidirectional overrides and Unicode line separators. Line feeds are allowed. */
const UNPRINTABLE = /[^\P{Cc}\n]|[\p{Bidi_Control}\p{Zl}\p{Zp}]/gu;

/** Writes unprintable characters as `\u` escapes. Applied to JSON, it leaves the value unchanged. */
export function printable(text: string): string {
  return text.replace(UNPRINTABLE, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
