import { InvalidArgumentError, type JobStore, type Payload, type PlanRequest } from '@holdfast/contract';
import { describedValue, STORE_LIMITS } from '@holdfast/contract/internal';
import { convertsJson, mayBeSame } from '../../codecs/codec-profile.js';
import { defaultCodec } from '../../codecs/default-codec.js';
import { decodes, isJson, mayHaveEncoded } from '../../codecs/payload-checks.js';
import { isSameData } from '../../codecs/same-data.js';
import { warnOnce } from '../../runtime/warn-once.js';
import type { QueueRules } from './queue-rules.js';
import { readRules } from './rule-table.js';

/**
 * A transfer does not convert payloads. Unless the queues have the same codec, this tries the target's on each job that
 * is given by id, or on the first page of a selection.
 * @throws InvalidArgumentError if the target queue could not read one
 */
export async function checkTransfer(store: JobStore, jobs: PlanRequest, queue: string): Promise<void> {
  const target = await readRules(store, queue);
  if (target.profile === undefined || target.profile.format === 'raw') return;
  for (const { queue: from } of (await store.plan(jobs)).queues) {
    const source = await readRules(store, from);
    if (haveSameCodec(source, target)) continue;
    const queues = `The queues ${describedValue(from)} and ${describedValue(queue)}`;
    for await (const payload of payloadsOf(store, jobs, from)) {
      const isReadable = canRead(target, payload, source);
      if (isReadable === undefined) {
        warnOnce(store, 'codec', `${queues} are assumed to have the same codec. Give each codec an id to be certain.`);
      } else if (!isReadable) {
        const problem = `${queues} have different codecs, so these jobs cannot move between them.`;
        throw new InvalidArgumentError('queue', `${problem} Enqueue new jobs instead.${adviceFor(source, target)}`);
      }
    }
  }
}

function adviceFor({ profile, localCodec }: QueueRules, target: QueueRules): string {
  if (profile?.format !== 'custom') return '';
  if (mayBeSame(profile, target.profile!)) return ' If both have the same custom codec, give it an id.';
  return profile.allowPlainJson && !localCodec
    ? ' If the jobs are plain JSON, move them in a process that has the codec.'
    : '';
}

function haveSameCodec(source: QueueRules, target: QueueRules): boolean {
  if (source.profile?.id !== undefined) return source.profile.id === target.profile?.id;
  return target.localCodec !== undefined && target.localCodec === (source.profile ? source.localCodec : defaultCodec);
}

async function* payloadsOf(store: JobStore, jobs: PlanRequest, queue: string): AsyncIterable<Payload> {
  const limit = STORE_LIMITS.pageRowsMax;
  const ids =
    'ids' in jobs ? jobs.ids : (await store.browse({ ...jobs.all, queue }, { limit })).rows.map(({ id }) => id);
  for (const id of ids) {
    const job = await store.job(id);
    if (job?.queue === queue) yield job.payload;
  }
}

/** Returns `undefined` if this process has neither the codec nor the ids to decide it. */
function canRead(target: QueueRules, payload: Payload, source: QueueRules): boolean | undefined {
  const [to, codec, from = to] = [target.profile!, target.localCodec, source.profile];
  if (codec !== undefined && !decodes(codec, payload)) return false;
  // The jobs of a queue that has published no codec are either plain JSON or meant for the target's codec.
  const writer = source.profile === undefined ? codec : source.localCodec;
  const mayBeMisread = isJson(payload);
  const isPlain =
    mayBeMisread &&
    (convertsJson(from) && writer ? !mayHaveEncoded(writer, payload) : source.profile?.format !== 'custom');
  if (isPlain && (to.format === 'json' || to.allowPlainJson)) return true;
  const reader = isPlain ? defaultCodec : source.localCodec;
  if (codec && reader) return decodes(reader, payload) && isSameData(reader.decode(payload), codec.decode(payload));
  if (isPlain) return false;
  if (codec !== undefined) return !mayBeMisread || (from.format === to.format && mayHaveEncoded(codec, payload));
  return !mayBeMisread && mayBeSame(from, to) ? undefined : false;
}
