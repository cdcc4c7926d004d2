/** Fits the payload of a line to the codec of the queue that receives it, which may differ from that of its original. */

import { InvalidJobError, type NewJob } from '@holdfast/contract';
import { describedValue } from '@holdfast/contract/internal';
import { type CodecProfile, convertsJson, mayBeSame } from '../../codecs/codec-profile.js';
import { isJson, mayHaveEncoded } from '../../codecs/payload-checks.js';
import { rawCodec } from '../../codecs/raw-codec.js';
import { richCodec } from '../../codecs/rich-codec.js';
import type { ValidLine } from '../../job-files/import-lines.js';
import type { PayloadForm, QueueRules } from '../../queue-settings/rules/queue-rules.js';

interface FittedJob {
  readonly job: NewJob;
  readonly form: PayloadForm;
}

/**
 * Converts what a built-in codec has written. What a custom codec has written is never decoded, because that could
 * store an encrypted payload as plain text.
 * @throws InvalidJobError, or the error of the queue's codec
 */
export function fitToCodec(line: ValidLine, rules: QueueRules): FittedJob {
  const { job, codec, payloadForm: form } = line;
  const { profile } = rules;
  if (profile === undefined || profile.format === 'raw') return { job, form };
  if (codec?.format === 'raw' && convertsJson(profile)) return withValue(job, rawCodec.decode(job.payload), rules);
  const isRich = form !== 'plain' && (codec?.format === 'rich' || job.meta?.codec === 'rich');
  // The payload may have been replaced with plain JSON, in a clone or in the file.
  if (isRich && profile.format !== 'rich' && mayHaveEncoded(richCodec, job.payload)) {
    return withValue(job, richCodec.decode(job.payload), rules);
  }
  if (codec?.format === 'custom' && (form === 'encoded' || !isJson(job.payload))) checkSameCodec(line, codec, rules);
  return { job, form };
}

function withValue({ meta: { codec: _, ...meta } = {}, ...job }: NewJob, value: unknown, rules: QueueRules): FittedJob {
  const payload = rules.codec().encode(value, 'payload');
  return { job: { ...job, payload, ...(Object.keys(meta).length > 0 && { meta }) }, form: 'encoded' };
}

function checkSameCodec({ job, sourceQueue }: ValidLine, source: CodecProfile, rules: QueueRules): void {
  const [target, codec] = [rules.profile!, rules.localCodec];
  const isCustom = target.format === 'custom';
  const hasIds = source.id !== undefined && target.id !== undefined;
  // A wrong codec throws for anything but JSON, in which it may find a wrong value.
  const mayBeMisread = sourceQueue !== job.queue && !hasIds && isJson(job.payload);
  const isProven = !mayBeMisread || (codec !== undefined && mayHaveEncoded(codec, job.payload));
  if (isCustom && mayBeSame(source, target) && isProven) return;
  const writer = source.id === undefined ? 'a custom codec' : `the custom codec ${describedValue(source.id)}`;
  const problem = `was written by ${writer}, which the queue ${describedValue(job.queue)} is not known to have`;
  const advice =
    isCustom && !hasIds ? 'If it has, give the codec an id and export again' : 'Choose a queue that has it';
  throw new InvalidJobError(0, 'payload', `${problem}. ${advice}`);
}
