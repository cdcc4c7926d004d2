import type { Payload } from '../job.js';
import type { JobError } from '../job-error.js';

export const NOTICES_NAMESPACE = 'holdfast.notices';
/** The tag of a notice which reports that others were lost. Its event means nothing. */
export const LOST_NOTICE_TAG = '?lost';

/** `removed`: the job was deleted before it had ended. `revived`: it was dead, and is unfinished again. */
export type Notice = { readonly tag: string; readonly atMs: number } & (
  | { readonly event: 'completed'; readonly result?: Payload; readonly resultLost?: true }
  | { readonly event: 'dead'; readonly error: Pick<JobError, 'class' | 'message'> }
  | { readonly event: 'cancelled' | 'removed' | 'revived' }
);

export const FLOW_ID_LENGTH = 24;
const KEY_DIGITS = 16;
const PLAIN_EVENTS = ['cancelled', 'removed', 'revived'] as const;

/**
 * Whether the tag is `<flow id>.<index>…`, that of a flow's member or a batch's callback. Retention neither counts nor
 * deletes such a job while it is dead, because a retry needs all dead members. The flow's coordinator deletes them.
 */
export function isFlowMemberTag(tag: string | null | undefined): boolean {
  return tag?.[FLOW_ID_LENGTH] === '.';
}

/** Keys sort like their numbers. */
export function noticeKey(number: number): string {
  return String(number).padStart(KEY_DIGITS, '0');
}

/**
 * The stored form is `<tag> <atMs> <kind>`, a line feed and a body, so that SQL can build it by concatenation.
 *
 * | Kind | Body |
 * | --- | --- |
 * | `text`, `bytes` | The result of a completed job, unchanged or in base64 |
 * | `completed`, `resultLost` | Empty: the job completed without a stored result |
 * | `dead` | The error's class with spaces for line feeds, a line feed, and its message |
 * | `cancelled`, `removed`, `revived` | Empty |
 */
export function noticeValue(notice: Notice): string {
  return `${notice.tag} ${notice.atMs} ${kindAndBody(notice)}`;
}

/** Returns `undefined` if the value is not a notice. */
export function parseNotice(value: string): Notice | undefined {
  const [head, body] = splitAtLineFeed(value);
  const [tag = '', time, kind] = head.split(' ');
  const atMs = Number(time);
  if (!Number.isFinite(atMs)) return undefined;
  if (kind === 'completed') return { tag, atMs, event: kind };
  if (kind === 'resultLost') return { tag, atMs, event: 'completed', resultLost: true };
  if (kind === 'text') return { tag, atMs, event: 'completed', result: body };
  if (kind === 'bytes') return { tag, atMs, event: 'completed', result: new Uint8Array(Buffer.from(body, 'base64')) };
  if (kind === 'dead') {
    const [name, message] = splitAtLineFeed(body);
    return { tag, atMs, event: kind, error: { class: name, message } };
  }
  const event = PLAIN_EVENTS.find((plain) => plain === kind);
  return event && { tag, atMs, event };
}

function kindAndBody(notice: Notice): string {
  if (notice.event === 'dead') return `dead\n${notice.error.class.replaceAll('\n', ' ')}\n${notice.error.message}`;
  if (notice.event !== 'completed') return `${notice.event}\n`;
  const { result, resultLost } = notice;
  if (result === undefined) return resultLost ? 'resultLost\n' : 'completed\n';
  return typeof result === 'string' ? `text\n${result}` : `bytes\n${Buffer.from(result).toString('base64')}`;
}

function splitAtLineFeed(text: string): [string, string] {
  const at = text.indexOf('\n');
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}
