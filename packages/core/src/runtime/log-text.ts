/** Characters that can end a line, control a terminal or disguise text. Joiners are parts of words and emoji. */
const UNSAFE = /(?![\u200c\u200d])[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;
const NOT_ASCII_TEXT = /[^\x20-\x7e]/;
const FRAME = /^\s+at /;

/** Makes one line of plain text, in which names and errors cannot forge another entry of the log. */
export function logLine(text: string): string {
  return NOT_ASCII_TEXT.test(text) ? text.replace(UNSAFE, (unsafe) => unsafe.split('').map(escapeOf).join('')) : text;
}

/** Like `logLine`, but keeps the lines of a stack. Those that continue an error's message are indented. */
export function logStack(stack: string): string {
  const lines = stack.split('\n');
  const lastFrame = lines.findLastIndex((line) => FRAME.test(line));
  const isInMessage = (line: string, index: number): boolean =>
    index > 0 && (index < lastFrame || lastFrame < 0) && /^(?! |caused by )./s.test(line);
  return lines.map((line, index) => (isInMessage(line, index) ? '  ' : '') + logLine(line)).join('\n');
}

function escapeOf(unit: string): string {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
