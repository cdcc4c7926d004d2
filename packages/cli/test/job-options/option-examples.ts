// An example of each job option, and how to tell that a stored job has it.

const HOUR_MS = 3_600_000;
const NOW_MS = Date.now();
const NAMED = { kind: 'named', name: 'slowly', baseMs: 11, maxMs: 12, jitter: 'decorrelated' };
export const BY = { actor: 'test' };

/** The values are not the defaults. Keep a new example minimal, so that only its option can change a request's hash. */
export const EXAMPLES = {
  priority: { priority: 7 },
  delayMs: { delayMs: HOUR_MS },
  runAt: { runAt: new Date(NOW_MS + 2 * HOUR_MS) },
  runAtMs: { runAtMs: NOW_MS + 3 * HOUR_MS },
  expiresInMs: { expiresInMs: 9 * HOUR_MS },
  maxAttempts: { maxAttempts: 8 },
  retryForMs: { retryForMs: 5 * HOUR_MS },
  timeoutMs: { timeoutMs: 1234 },
  headers: { headers: { tenant: 'acme' } },
  group: { group: 'europe' },
  cost: { cost: 3 },
  backoff: { backoff: NAMED },
  'backoff.kind': { backoff: { kind: 'fixed', baseMs: 11, maxMs: 12, jitter: 'none' } },
  'backoff.name': { backoff: { ...NAMED, name: 'politely' } },
  'backoff.baseMs': { backoff: { ...NAMED, baseMs: 10 } },
  'backoff.maxMs': { backoff: { ...NAMED, maxMs: 13 } },
  'backoff.jitter': { backoff: { ...NAMED, jitter: 'none' } },
  dedupe: { dedupe: { key: 'order-7' } },
  'dedupe.key': { dedupe: { key: 'order-8' } },
  'dedupe.onConflict': { dedupe: { key: 'order-7', onConflict: 'debounce' } },
  'dedupe.delayMsMax': { dedupe: { key: 'order-7', onConflict: 'debounce', delayMsMax: 4 * HOUR_MS } },
  'dedupe.forMs': { dedupe: { key: 'order-7', forMs: HOUR_MS } },
  'dedupe.until': { dedupe: { key: 'order-7', until: 'deleted' } },
  'dedupe.windowMs': { dedupe: { key: 'order-7', windowMs: HOUR_MS } },
};

/** The checks for options that `Queue.job` does not return as they were given. Some of them change the job. */
const CHECKS = {
  delayMs: (job, { delayMs }) => isAbout(job.runAtMs, job.enqueuedAtMs + delayMs),
  runAt: (job, { runAt }) => job.runAtMs === runAt.getTime(),
  expiresInMs: (job, { expiresInMs }) => isAbout(job.expiresAtMs, job.enqueuedAtMs + expiresInMs),
  dedupe: async (job, { dedupe }, queue) => (await queue.enqueue('again', null, { dedupe })).id === job.id,
  'dedupe.key': holdsKey,
  'dedupe.onConflict': async (job, { dedupe }, queue) => {
    const { id, outcome } = await queue.enqueue('again', null, { dedupe });
    return id === job.id && outcome === 'replaced';
  },
  'dedupe.delayMsMax': async (job, { dedupe }, queue) => {
    await queue.enqueue('again', null, { dedupe, delayMs: 2 * dedupe.delayMsMax });
    return (await queue.job(job.id)).runAtMs === job.enqueuedAtMs + dedupe.delayMsMax;
  },
  'dedupe.forMs': async (job, options, queue) => {
    await queue.store.endJobs({ ids: [job.id] }, { state: 'completed' }, BY);
    return holdsKey(job, options, queue);
  },
  'dedupe.until': async (job, options, queue) => job.hasBusinessKey === true && holdsKey(job, options, queue),
  'dedupe.windowMs': async (job, options, queue) => {
    await queue.cancel([job.id]);
    return holdsKey(job, options, queue);
  },
};

export const OPTIONS = Object.keys(EXAMPLES);
export const START_TIMES = ['delayMs', 'runAt', 'runAtMs'];
export const DEDUPE = OPTIONS.filter((option) => option.startsWith('dedupe'));
const COMBINABLE = OPTIONS.filter((option) => !option.includes('.') && ![...START_TIMES, ...DEDUPE].includes(option));

/** Each option is also sent alone, because stores have fast paths for jobs with few options. */
const COMBINATIONS = [
  ...OPTIONS.map((option) => [option]),
  COMBINABLE,
  [...COMBINABLE, 'delayMs', 'dedupe.delayMsMax'],
  [...COMBINABLE, 'runAt', 'dedupe.forMs'],
  [...COMBINABLE, 'runAtMs', 'dedupe.until'],
  [...COMBINABLE, 'dedupe.windowMs'],
];

/** Returns a job for each combination, with a name and a dedupe key of its own. */
export function jobsWithout(omitted) {
  return COMBINATIONS.map((combination, index) => {
    const optionNames = combination.filter((option) => !omitted.includes(option));
    const options = Object.assign({}, ...optionNames.map((option) => EXAMPLES[option]));
    if (options.dedupe) options.dedupe = { ...options.dedupe, key: `${options.dedupe.key}/${index}` };
    return { name: `job-${index}`, optionNames, options };
  });
}

export async function hasOption(job, option, options, queue) {
  return option in CHECKS ? CHECKS[option](job, options, queue) : contains(job, EXAMPLES[option]);
}

function contains(actual, expected) {
  if (typeof expected !== 'object' || expected === null) return actual === expected;
  return Object.entries(expected).every(([key, value]) => contains(actual?.[key], value));
}

async function holdsKey(job, { dedupe }, queue) {
  return (await queue.store.keyHolder(queue.name, dedupe.key)) === job.id;
}

/** An imported job is enqueued a little later than its original, but keeps the original's times. */
function isAbout(timeMs, expectedMs) {
  return Math.abs(timeMs - expectedMs) < 60_000;
}
