import { InvalidArgumentError, type JobStore, type Payload, type PlanRequest } from '@holdfast/contract';
import { describedValue, STORE_LIMITS } from '@holdfast/contract/rules';
import { convertsJson, isPlainJson, mayBeSame } from '../../codecs/codec-profile.js';
import { defaultCodec } from '../../codecs/default-codec.js';
import { isSameData } from '../../codecs/same-data.js';
import { warnOnce } from '../../runtime/warn-once.js';
import type { RuleStore } from './published-rules.js';
import { decodes, type QueueRules } from './queue-rules.js';
import { readRules } from './rule-table.js';

type Store = RuleStore & Partial<Pick<JobStore, 'plan' | 'browse' | 'job'>>;

/**
 * A transfer does not convert payloads. Unless the queues have the same codec, this tries the target's on each job that
 * is given by id, or on the first page of a selection.
 * @throws InvalidArgumentError if the target queue could not read one
 */
export async function checkTransfer(store: Store, jobs: PlanRequest, queue: string): Promise<void> {
  const target = await readRules(store, queue);
  if (target.profile === undefined || target.profile.format === 'raw') return;
  for (const { queue: from } of (await store.plan?.(jobs))?.queues ?? []) {
    const source = await readRules(store, from);
    if (haveSameCodec(source, target)) continue;
    const queues = `The queues ${describedValue(from)} and ${describedValue(queue)}`;
    for await (const payload of payloadsOf(store, jobs, from)) {
      const isReadable = canRead(target, payload, source);
      if (isReadable === undefined) {
        warnOnce(store, 'codec', `${queues} are assumed to have the same codec. Give each codec an id to be certain.`);
      } else if (!isReadable) {
        const problem = `${queues} have different codecs, so these jobs cannot move between them.`;
        throw new InvalidArgumentError('queue', `${problem} Enqueue new jobs instead.`);
      }
    }
  }
}

function haveSameCodec(source: QueueRules, target: QueueRules): boolean {
  if (source.profile?.id !== undefined) return source.profile.id === target.profile?.id;
  return target.localCodec !== undefined && target.localCodec === (source.profile ? source.localCodec : defaultCodec);
}

async function* payloadsOf(store: Store, jobs: PlanRequest, queue: string): AsyncIterable<Payload> {
  const limit = STORE_LIMITS.pageRowsMax;
  const ids =
    'ids' in jobs ? jobs.ids : (await store.browse?.({ ...jobs.all, queue }, { limit }))?.rows.map(({ id }) => id);
  for (const id of ids ?? []) {
    const job = await store.job?.(id);
    if (job?.queue === queue) yield job.payload;
  }
}

/** Returns `undefined` if this process has neither the codec nor the ids to decide it. */
function canRead(target: QueueRules, payload: Payload, source: QueueRules): boolean | undefined {
  const [to, codec, from = to] = [target.profile!, target.localCodec, source.profile];
  if (codec !== undefined && !decodes(codec, payload)) return false;
  const isJson = convertsJson(from) ? isPlainJson(from, payload, true) : decodes(defaultCodec, payload);
  if (isJson && (to.format === 'json' || to.readsJson)) return true;
  const writer = isJson ? defaultCodec : source.localCodec;
  if (to.format === 'unknown' || (from.format === 'unknown' && !isJson)) return codec && true;
  // A codec may return a wrong value instead of throwing.
  if (codec && writer) return decodes(writer, payload) && isSameData(writer.decode(payload), codec.decode(payload));
  if (isJson) return false;
  if (codec !== undefined) return from.format === to.format || !decodes(defaultCodec, payload);
  return mayBeSame(from, to) ? undefined : false;
}
