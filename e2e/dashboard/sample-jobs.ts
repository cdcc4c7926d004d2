import type { JobError, NewJob } from '@holdfast/contract';

/** Contains characters that are special in URLs and HTML, and one that reverses the text direction. */
const AWKWARD_QUEUE = 'évil/queue ?#%+\u202e<b>';

const JOB_NAMES: Readonly<Record<string, readonly string[]>> = {
  receipts: ['send', 'resend'],
  webhooks: ['deliver', 'deliver-batch'],
  exports: ['render-pdf'],
  thumbnails: ['resize', 'crop'],
  [AWKWARD_QUEUE]: ['<img src=x onerror=alert(1)>', 'evil\u202egpj.exe', 'zero\u200bwidth', `long-${'x'.repeat(95)}`],
};

export const SAMPLE_QUEUES: readonly string[] = Object.keys(JOB_NAMES);

/** The dead letters to create for each queue and error. */
export const SAMPLE_FAILURES: readonly (readonly [queue: string, count: number, error: JobError])[] = [
  ['receipts', 180, thrown('ConnectionError', 'connect ECONNREFUSED 10.0.4.17:587')],
  ['receipts', 6, thrown('ValidationError', '"grace@" is not a valid email')],
  ['webhooks', 90, thrown('ReceiverError', 'The receiver returned 410: this endpoint was removed')],
  // A stack trace long enough to scroll.
  ['exports', 8, thrown('TimeoutError', 'The handler did not finish within 30,000 ms', 24)],
  [AWKWARD_QUEUE, 4, thrown('</script><script>alert(1)</script>', '\u202emoc.elpmaxe\u2066 broken\nsecond line')],
];

export function sampleJobs(queue: string, count: number, options: Partial<NewJob> = {}): Partial<NewJob>[] {
  const names = JOB_NAMES[queue] ?? [];
  return Array.from({ length: count }, (_, index) => ({
    name: names[index % names.length] ?? 'send',
    payload: queue === AWKWARD_QUEUE ? 'not JSON: \u202e<script>alert(1)</script>' : orderPayload(index),
    maxAttempts: 3,
    timeoutMs: 45_000,
    headers: { 'x-tenant': 'tea-house' },
    ...options,
  }));
}

function orderPayload(index: number): string {
  return JSON.stringify({
    orderId: `o-${1000 + index}`,
    customer: { name: 'Grace <b>Hopper</b>', email: 'grace@example.org', vip: index % 10 === 0 },
    items: [{ sku: 'TEA-01', quantity: 2, unitPriceCents: 1250 }],
    token: 'redacted by default',
    coupon: null,
  });
}

function thrown(errorClass: string, message: string, depth = 3): JobError {
  const frames = Array.from({ length: depth }, (_, index) => `    at run (/srv/shop/dist/jobs.js:${40 + index}:11)`);
  return { class: errorClass, message, stack: [`${errorClass}: ${message}`, ...frames].join('\n') };
}
