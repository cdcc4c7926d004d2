/** The escape character in stored strings. */
const MARK = '\u0001';
const NUL = '\0';
const MARKED = new RegExp(`${MARK}([01])`, 'g');

export function isUnescaped(text: string): boolean {
  return !text.includes(NUL) && !text.includes(MARK);
}

/**
 * PostgreSQL text cannot contain NUL, so NUL is stored as the escape character and 0, and the escape character as
 * itself and 1.
 */
export function escapeText(text: string): string {
  if (isUnescaped(text)) return text;
  return text.replaceAll(MARK, `${MARK}1`).replaceAll(NUL, `${MARK}0`);
}

/** Reverses `escapeText`. */
export function unescapeText(stored: string): string {
  if (!stored.includes(MARK)) return stored;
  return stored.replace(MARKED, (_, kind: string) => (kind === '0' ? NUL : MARK));
}
