const CLOSING: Readonly<Record<string, string>> = { '{': '}', '[': ']' };
/** Brackets, and what may hold some that do not count: an escape, a text in quotes. Its end may be cut off. */
const PARTS = /[[\]{}]|\\[\s\S]|"[^"\\]*(?:\\[\s\S][^"\\]*)*"?|'[^'\n]*'/g;
/** `{noop}secret` */
const ATTACHED = /[^\s,;&"']*/y;
/** Without a bracket that stays open: else all the frames behind it would be gone through once more for each. */
const STACK_FRAME = /^ {4}at (?:[^[{]|\[as \w+\])*(?::\d+:\d+\)?|\((?:<anonymous>|index \d+)\))$/;

/**
 * Where a value in a running text ends that begins with a bracket. One that is never closed may have been cut off, so it is all the rest, but
 * for the frames with which a stack ends.
 */
export function endOfBracketed(text: string, openedAt: number): number {
  const opening = text[openedAt]!;
  let depth = 0;
  PARTS.lastIndex = openedAt;
  for (let part = PARTS.exec(text); part !== null; part = PARTS.exec(text)) {
    if (part[0] === opening) depth++;
    if (part[0] === CLOSING[opening] && --depth === 0) {
      ATTACHED.lastIndex = PARTS.lastIndex;
      ATTACHED.test(text);
      return ATTACHED.lastIndex;
    }
  }
  return beforeLastFrames(text, openedAt);
}

function beforeLastFrames(text: string, from: number): number {
  let end = text.length;
  for (;;) {
    const lineBreak = text.lastIndexOf('\n', end - 1);
    if (lineBreak < from || !STACK_FRAME.test(text.slice(lineBreak + 1, end))) return end;
    end = lineBreak;
  }
}
