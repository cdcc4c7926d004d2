import type { JobFilter } from '@holdfast/contract';
import { formatDateTime } from '../../../format/time.js';
import { jobsText } from '../jobs-text.js';

type Phrases = { readonly [Field in keyof JobFilter]-?: (value: NonNullable<JobFilter[Field]>) => string };

const PHRASES: Phrases = {
  state: (state) => `state is ${jobsText.state[state]}`,
  retrying: () => 'the job or one of its steps is being retried',
  upcoming: () => 'state is Scheduled, and not retrying',
  queue: (queue) => `queue is “${queue}”`,
  name: (name) => `name is “${name}”`,
  group: (group) => `group is “${group}”`,
  flow: (id) => `flow is ${id}`,
  schedule: (key) => `schedule is “${key}”`,
  worker: (name) => `latest worker is “${name}”`,
  key: (key) => `dedupe key is “${key}”`,
  step: (name) => `current step is “${name}”`,
  operation: (id) => `changed by the bulk operation ${id}`,
  id: (id) => `id matches ${id}`,
  text: (text) => `payload, error or name contains “${text}”`,
  errorText: (text) => `last error contains “${text}”`,
  errorClass: (name) => `error class is ${name}`,
  errorFingerprint: (group) => `error group is ${group}`,
  attemptsMin: (count) => `attempts ≥ ${count}`,
  enqueuedFromMs: (atMs) => `enqueued since ${formatDateTime(atMs)}`,
  enqueuedBeforeMs: (atMs) => `enqueued before ${formatDateTime(atMs)}`,
  updatedFromMs: (atMs) => `changed since ${formatDateTime(atMs)}`,
  updatedBeforeMs: (atMs) => `changed before ${formatDateTime(atMs)}`,
  durationMinMs: (ms) => (ms === 0 ? 'an attempt has started' : `last attempt took ≥ ${ms.toLocaleString('en')} ms`),
  durationMaxMs: (ms) => `last attempt took ≤ ${ms.toLocaleString('en')} ms`,
  payload: ({ path, value }) => `payload.${path} is “${value}”`,
};

/** Describes how the server interpreted a filter, so that users notice a misread word or date. */
export function summaryOf({ state, ...others }: JobFilter): string {
  const isImplied = state === 'scheduled' && (others.retrying || others.upcoming);
  const filter: JobFilter = { ...others, ...(state && !isImplied && { state }) };
  const phrases = Object.entries(PHRASES).flatMap(([field, phrase]) => {
    const value = filter[field as keyof JobFilter];
    return value === undefined ? [] : [phrase(value as never)];
  });
  return phrases.length === 0 ? '' : `Read as: ${phrases.join(' · ')}`;
}
