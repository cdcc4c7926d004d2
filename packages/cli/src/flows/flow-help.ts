import { READS, REASON, STORE, WRITES } from '../jobs/job-help.js';

const action = (name: string, summary: string) => `holdfast ${name} <store> <id> [--reason text]

${summary}
${WRITES}

${STORE}
${REASON}`;

/** The help of the commands that work on the flows of a store. */
export const FLOW_HELP = {
  flows: `holdfast flows <store> [state] [--limit n] [--json]

Lists flows and batches, newest first. Times are in UTC.
${READS}

${STORE}
  [state]         running, completed, dead or cancelled
  --limit n       default: 50`,

  'show-flow': `holdfast show-flow <store> <id> [--limit n] [--json]

Shows a flow with its jobs and their dependencies, or a batch with its counts and its callback.
Secrets in error messages are not redacted.
${READS}

${STORE}
  --limit n       the number of jobs in the table, unsuccessful and unfinished ones first; default: 50`,

  'retry-flow': action(
    'retry-flow',
    'Retries the dead jobs of a flow or batch. The jobs that died because of them wait for them again.',
  ),

  'cancel-flow': action('cancel-flow', 'Cancels all unfinished jobs of a flow or batch.'),
} as const;
