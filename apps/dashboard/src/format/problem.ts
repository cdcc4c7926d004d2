import type { AttentionItem, ProblemSummary, RecentError } from '@holdfast/contract';

const PLACEHOLDERS = /(?:<(?:address|date|hex|id|ip|number|path|text|url|uuid)>)+/g;
const HTTP_STATUS = /^[45]\d\d\W?$/;

type Problem = Pick<AttentionItem, 'text' | 'summary'>;

/** A problem begins with its error, if it has one. The details then say what happened to the jobs. */
export function problemParts({ text, summary }: Problem): { headline: string; details: string[] } {
  if (summary?.error !== undefined) {
    const { error, impact } = summary;
    return { headline: error.message || error.class, details: error.message ? [impact, error.class] : [impact] };
  }
  // An alert has placeholders for addresses, and for all values if it is about an error whose jobs are gone.
  const readable = text.replace(PLACEHOLDERS, '…');
  return { headline: summary !== undefined && readable !== text ? summary.impact : readable, details: [] };
}

export function problemLine(problem: Problem): string {
  const { headline, details } = problemParts(problem);
  return [headline, ...details].join(' · ');
}

/** The two come from different jobs, so their values may differ. Only a problem's message has codes appended. */
export function isSameError(
  shown: ProblemSummary['error'],
  recent: Pick<RecentError, 'errorClass' | 'message'>,
): boolean {
  if (shown?.class !== recent.errorClass) return false;
  const [one, other] = [withoutValues(shown.message), withoutValues(recent.message)];
  return one === other || one.startsWith(`${other} (`);
}

function withoutValues(message: string): string {
  return message.replace(/"[^"]*"|\S+/g, (word) => (/[\d@/"]/.test(word) && !HTTP_STATUS.test(word) ? '…' : word));
}
