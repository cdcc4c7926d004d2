const CAUSE = ' (caused by ';
const LINES_MAX = 20;
const ISSUES_MAX = 5;
/** Prisma names the call, quotes its source or arguments, and ends with the problem. */
const PRISMA_CALL = /^(.*)\n(Invalid `[^`\n]*` invocation).*\n/;
/** The fields of Zod's top-level issues. They are matched instead of parsed, because a long message is truncated. */
const ISSUE_MESSAGE = /^ {4}"message": "(.*)",?$/m;
const ISSUE_PATH = /^ {4}"path": \[\n((?: {6}.*\n)+)/m;
// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal colors start with the escape character.
const COLOR = /\u001b\[[\d;]{0,20}m/g;

/**
 * The line that stands for an error message in lists, logs and alerts. That is its first line, unless that only
 * introduces the problem, followed by the cause that a worker has appended. A message of one line is unchanged.
 */
export function errorSummary(message: string): string {
  const lastBreak = message.lastIndexOf('\n');
  if (lastBreak < 0) return message;
  const causeAt = message.endsWith(')') ? message.indexOf(CAUSE, lastBreak) : -1;
  const end = causeAt < 0 ? message.length : causeAt;
  return problemOf(message.slice(0, end).replace(COLOR, '')) + message.slice(end);
}

function problemOf(text: string): string {
  const lines = text.split('\n').flatMap((line) => line.trim() || []);
  const [first = ''] = lines;
  const [, prefix, call] = PRISMA_CALL.exec(text) ?? [];
  if (call !== undefined) return `${prefix}${lines.at(-1)} (${call})`;
  const issues = first.endsWith('[') ? text.split('\n  {\n').flatMap(issueOf) : [];
  if (issues.length > 0) return first.slice(0, -1) + joined(issues, ISSUES_MAX, '; ');
  return /[:[{]$/.test(first) ? joined(lines, LINES_MAX, ' ') : first;
}

/** The path comes last, because redaction would take the word after `password:` for a secret. */
function issueOf(json: string): string[] {
  const message = ISSUE_MESSAGE.exec(json)?.[1]?.replace(/\\(["\\])/g, '$1');
  const path = ISSUE_PATH.exec(json)?.[1]?.replace(/^ +|"/gm, '').trimEnd().replaceAll(',\n', '.');
  if (message === undefined) return [];
  return [path === undefined ? message : `${message} (at ${path})`];
}

/** Omits whole parts, because redaction cannot recognize half of a secret. */
function joined(parts: readonly string[], countMax: number, separator: string): string {
  return (parts.length > countMax ? [...parts.slice(0, countMax), '…'] : parts).join(separator);
}
