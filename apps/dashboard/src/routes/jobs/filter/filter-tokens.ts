export { filterToken as token } from '@holdfast/contract/internal/filter';

/** The keys that the filter bar suggests, in order. */
export const FILTER_KEYS: readonly (readonly [key: string, example: string, meaning: string])[] = [
  ['queue:', 'queue:receipts', 'In this queue'],
  ['state:', 'state:retrying', 'In this state'],
  ['name:', 'name:send', 'With this job name'],
  ['group:', 'group:tenant-42', 'In this group'],
  ['flow:', 'flow:<id>', 'In this flow or batch'],
  ['schedule:', 'schedule:nightly', 'Enqueued by this schedule'],
  ['step:', 'step:review', 'Currently at this step'],
  ['worker:', 'worker:web-1', 'Running or last run on this worker'],
  ['key:', 'key:order-7', 'Enqueued with this dedupe key'],
  ['id:', 'id:k7vqm-12', 'With this id'],
  ['text:', 'text:order-1042', 'Payload, error or name contains'],
  ['error:', 'error:ECONNREFUSED', 'Last error contains'],
  ['class:', 'class:TimeoutError', 'Last error has this class'],
  ['attempts:', 'attempts:>3', 'Number of attempts'],
  ['took:', 'took:>2s', 'Duration of the last attempt'],
  ['age:', 'age:>10m', 'Time since it was enqueued'],
  ['enqueued:', 'enqueued:2026-11-29', 'Enqueued on a date or in a range'],
  ['changed:', 'changed:..2026-11-29', 'Last changed on a date or in a range'],
  ['payload.', 'payload.user.id:42', 'Payload field equals'],
];
