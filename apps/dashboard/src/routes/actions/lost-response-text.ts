import type { LostOutcome } from '../../api/lost-actions.js';

interface OutcomeText {
  readonly title: string;
  readonly detail: string;
  readonly link: { readonly label: string; readonly href: string };
}

const ACTIVITY = { label: 'Show Activity', href: '/activity' } as const;
const UNKNOWN = 'The outcome is unknown';

export const lostText = {
  subject: 'The response to an action was lost',
  safeToRepeat: 'It is safe to try again in this dialog: the action is applied only once.',
  notSent: 'The form has not been sent again.',
  sendAnyway: 'Send as a new action',
} as const;

/** `outcome` is `undefined` until the audit trail has been read. */
export function describeOutcome(outcome: LostOutcome | undefined): OutcomeText {
  const say = (title: string, detail: string) => ({ title, detail, link: ACTIVITY });
  switch (outcome?.kind) {
    case undefined:
      return say(UNKNOWN, 'This notice will show the outcome as soon as Activity can be read.');
    case 'unrecorded':
      return say(UNKNOWN, 'Activity has no record of the action so far, so it has probably not been applied.');
    case 'interrupted':
      return say(UNKNOWN, 'The action failed on the server, but may have been applied in whole or in part.');
    case 'started':
      return say(
        'The action has started',
        'It is still running, or the server stopped before it recorded the outcome.',
      );
    case 'rejected':
      return say('The action changed nothing', `Its response was lost${withCode(outcome)}.`);
    case 'applied': {
      const { act, target, cloned } = outcome.entry ?? {};
      const id = act === 'enqueue' ? target?.ids?.[0] : cloned;
      const detail = 'Only its response was lost.';
      if (id === undefined) return say('Your first attempt was applied', detail);
      const link = { label: `Show job ${id}`, href: `/jobs?job=${encodeURIComponent(id)}` };
      return { title: 'Your first attempt was enqueued', detail, link };
    }
  }
}

function withCode({ entry }: LostOutcome): string {
  return entry?.error === undefined ? '' : `, and Activity has the error ${entry.error}`;
}
