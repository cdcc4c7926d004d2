import { randomUUID } from 'node:crypto';
import {
  type JobId,
  type JobStep,
  type JobStore,
  MailboxFullError,
  type SendMessageBody,
  type SendMessageResponse,
} from '@holdfast/contract';
import { checkText, describedValue } from '@holdfast/contract/internal';
import { defaultCodec } from '../../codecs/default-codec.js';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { readRules } from '../../queue-settings/rules/rule-table.js';
import { createMailboxes } from '../../steps/start-mailboxes.js';
import { encodeValue, hasEnded, STEP_LIMITS } from '../../steps/storage/step-records.js';
import type { ActingPerson } from '../audit/acting-person.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { requestKey } from '../audit/request-key.js';
import type { Application } from '../checks/application.js';
import { rejectInternalQueue } from '../checks/queue-names.js';
import { parseTypedPayload } from '../checks/typed-payload.js';
import { noSuchJob, OperatorError } from '../operator-error.js';
import { storedSteps } from '../views/job-steps.js';

interface MessageRequest extends Omit<SendMessageBody, 'reason'> {
  /** Uses the default codec if no process has declared that of the queue. */
  readonly assumeDefaultCodec?: boolean;
}

/** Sends messages for a person, who names a job and a step instead of a key, because keys may be redacted. */
export class MessageActions {
  readonly #store: JobStore;
  readonly #activity: ActivityLog;
  readonly #application: Application;

  constructor(store: JobStore, activity: ActivityLog, application: Application) {
    this.#store = store;
    this.#activity = activity;
    this.#application = application;
  }

  /** An invalid message is rejected before anything is written. @throws OperatorError, MailboxFullError */
  async send(id: JobId, request: MessageRequest, by: ActingPerson): Promise<Omit<SendMessageResponse, 'serverTimeMs'>> {
    const { name, payload, step, requestId = randomUUID() } = request;
    checkText('name', name, STEP_LIMITS.nameBytesMax);
    const job = await this.#store.job(id);
    if (job === undefined) throw noSuchJob();
    rejectInternalQueue(job.queue, 'id');
    if (job.state === 'completed' || job.state === 'cancelled') throw jobHasEnded();
    const receiver = receiverOf(await storedSteps(this.#store, job), request);
    const codec = await this.#codecOf(job.queue, request);
    const value = payload === undefined ? undefined : parseTypedPayload(payload);
    if (value !== undefined) encodeValue(codec, value, 'payload');

    const { mailbox } = receiver ?? {};
    const mailboxes = createMailboxes(this.#store, mailbox?.queue ?? job.queue, codec);
    const key = requestKey(by.actor, requestId, 'sendMessage', JSON.stringify([job.id, step, name, payload]));
    const isAwaited = receiver !== undefined;
    const { begun, before } = await this.#activity.beginOnce(by, 'sendMessage', { ids: [job.id], message: name }, key);
    if (before?.outcome?.done === 1) return { result: 'duplicate', isAwaited };
    const result = await this.#activity.execute(
      begun,
      () => mailboxes.send(mailbox ?? job.id, name, value, { requestId: key }).catch(rethrowWithoutKey),
      (sent) => ({ outcome: { matched: 1, done: sent === 'stored' || sent === 'duplicate' ? 1 : 0, skipped: {} } }),
    );
    if (result === 'missing') throw noSuchJob();
    if (result === 'ended') throw jobHasEnded();
    return { result, isAwaited };
  }

  async #codecOf(queue: string, { payload, assumeDefaultCodec }: MessageRequest): Promise<PayloadCodec> {
    const settings = this.#application.queues().get(queue)?.settings;
    if (settings?.codec || payload === undefined) return settings?.codec ?? defaultCodec;
    const rules = await readRules(this.#store, queue);
    if (settings || rules.profile || assumeDefaultCodec) return rules.codec();
    const problem = `payload cannot be encoded: this application does not register the queue ${describedValue(queue)}.`;
    throw new OperatorError('INVALID_REQUEST', `${problem} Register it, or use "holdfast send".`, 'payload');
  }
}

/** The unfinished step that accepts the message, if any. */
function receiverOf(steps: readonly JobStep[], { name, step }: MessageRequest): JobStep | undefined {
  const receivers = steps.filter((one) => one.kind === 'receive' && !hasEnded(one));
  if (step === undefined) {
    const found = receivers.findLast(({ messages }) => messages?.includes(name));
    if (found?.mailbox === undefined) return found;
    const problem = `The step ${describedValue(found.name)} reads a key, and would not get a message sent to the job.`;
    throw new OperatorError(
      'INVALID_REQUEST',
      `${problem} Name that step to send to its key, with --step in the CLI.`,
      'step',
    );
  }
  const found = receivers.find((one) => one.name === step);
  if (found === undefined) {
    throw new OperatorError('JOB_STATE', `The step ${describedValue(step)} is not waiting for a message.`, 'step');
  }
  const { messages = [] } = found;
  if (messages.includes(name)) return found;
  const accepted = messages.map((one) => describedValue(one)).join(', ');
  const problem = `The step ${describedValue(step)} accepts ${accepted}, but not ${describedValue(name)}.`;
  throw new OperatorError('INVALID_REQUEST', problem, 'name');
}

function rethrowWithoutKey(error: unknown): never {
  throw error instanceof MailboxFullError ? new MailboxFullError('the mailbox', STEP_LIMITS.unreadMessagesMax) : error;
}

function jobHasEnded(): OperatorError {
  return new OperatorError('JOB_STATE', 'The job is completed or cancelled, so it cannot receive a message.');
}
