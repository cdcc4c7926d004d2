/** Warnings for code that was ported from BullMQ, and would otherwise get `undefined` without an error. */

import type { JobId, JobStore } from '@holdfast/contract';
import { warnOnce } from '../runtime/warn-once.js';

export const BULL_PROPERTIES: ReadonlySet<PropertyKey> = new Set(['data', 'opts', 'attemptsMade']);

export const BULL_PROPERTY_HINT =
  'These BullMQ properties are undefined. Use job.payload instead of job.data, and job.maxAttempts instead of ' +
  'job.opts.attempts. Instead of job.attemptsMade, use job.attempt, which starts at 1.';

const COMMENT_OR_STRING = /\/\*[\s\S]*?\*\/|(?<!\\)\/\/.*|'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|`(?:[^`\\]|\\.)*`/g;
const TEMPLATE_EXPRESSION = /\$\{[^{}]*\}/g;
const BARE_PARAMETER = /^(?:async\s+)?([\w$]+)\s*=>/;
const EARLIER_PARAMETER = String.raw`(?:[^,(){}[\]]|\{[^{}]*\})+,\s*`;
/** What follows a name that is being declared or assigned, also within a pattern or a list of parameters. */
const AFTER_BINDING = String.raw`(?![\w$]|\s*\??\.)[\w$\s,:.[\]{}]*(?:=(?!=)|\)\s*(?:=>|\{)|\b(?:of|in)\b)`;

export function warnOfBullProperty(store: object, queue: string): void {
  const problem = `Code reads data, opts or attemptsMade from a job of the queue ${JSON.stringify(queue)}.`;
  warnOnce(store, 'BullMQ properties', `${problem} ${BULL_PROPERTY_HINT}`);
}

/** Whether the source of a handler reads one of `BULL_PROPERTIES` from its parameter at `index`. */
export function readsBullProperty(handler: unknown, index = 0): boolean {
  return readsProperty(handler, index, [...BULL_PROPERTIES]);
}

/**
 * Whether the source of a function reads one of `properties` from its parameter at `index`. In doubt it returns false,
 * for example if another variable has the name of that parameter.
 */
export function readsProperty(method: unknown, index: number, properties: readonly PropertyKey[]): boolean {
  if (typeof method !== 'function') return false;
  const source = Function.prototype.toString.call(method).replace(COMMENT_OR_STRING, codeWithin);
  const property = String.raw`(?:${properties.join('|')})(?![\w$])`;
  const pattern = String.raw`\{(?:[^{}]*,)?\s*${property}`;
  const start = String.raw`^[^(]*\(\s*(?:${EARLIER_PARAMETER}){${index}}`;
  const parameter = BARE_PARAMETER.exec(source) ?? new RegExp(String.raw`${start}([\w$]+)`).exec(source);
  if (parameter === null) return new RegExp(start + pattern).test(source);
  const name = String.raw`(?<![\w$]|[^.]\.)${parameter[1]!.replaceAll('$', '\\$')}`;
  const has = (code: string): boolean => new RegExp(code).test(source.slice(parameter[0].length));
  const member = String.raw`${name}\??\.${property}`;
  const isAssigned = has(name + AFTER_BINDING) || has(String.raw`${member}\s*(?:\?\?|\|\|)?=(?!=)`);
  return !isAssigned && (has(member) || has(String.raw`${pattern}[^{}]*\}\s*=\s*${name}[;,\r\n]`));
}

function codeWithin(commentOrString: string): string {
  return commentOrString.startsWith('`') ? (commentOrString.match(TEMPLATE_EXPRESSION)?.join(';') ?? '') : '';
}

/** Call with an id that matched no job. The warning omits the key, which may be personal data. Never rejects. */
export async function warnIfKey(store: Pick<JobStore, 'keyHolder'>, queue: string, id: JobId): Promise<void> {
  // The lookup rejects any text that is not a valid key.
  const holder = await store.keyHolder?.(queue, id).catch(() => undefined);
  // All ids of a store start with the same tag. An application can use the id of a deleted job as a key.
  if (holder === undefined || holder.split('-')[0] === id.split('-')[0]) return;
  warnOnce(
    store,
    'keys as ids',
    `The queue ${JSON.stringify(queue)} was given a dedupe key in place of a job id, and found no job. Unlike ` +
      "BullMQ's jobId, a key is not the job's id. Find the job with queue.jobByKey(key), and use its id.",
  );
}
