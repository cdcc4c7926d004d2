const CLOSING: Readonly<Record<string, string>> = { '{': '}', '[': ']' };
/** Matches brackets, and the escapes and (possibly unterminated) strings inside which brackets do not count. */
const PARTS = /[[\]{}]|\\[\s\S]|"[^"\\]*(?:\\[\s\S][^"\\]*)*"?|'[^'\n]*'/g;
/** Text directly after the closing bracket, as in `{noop}secret`. */
const ATTACHED = /[^\s,;&"']*/y;
/** Excludes lines with an unclosed bracket. Otherwise each such line would rescan all the frames after it. */
const STACK_FRAME = /^ {4}at (?:[^[{]|\[as \w+\])*(?::\d+:\d+\)?|\((?:<anonymous>|index \d+)\))$/;

/**
 * Finds the end of a value in free text that starts with a bracket. An unclosed value may have been truncated, so it
 * extends to the end of the text, excluding any trailing stack frames.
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
