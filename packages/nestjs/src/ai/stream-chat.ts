import { inspect } from 'node:util';
import { UnrecoverableError } from '@holdfast/contract';
import type { Job, StreamContext } from '@holdfast/core';
import {
  AISDKError,
  convertToModelMessages,
  InvalidToolInputError,
  type ModelMessage,
  RetryError,
  safeValidateUIMessages,
  type TextStreamPart,
  type ToolSet,
  toUIMessageStream,
  type UIMessage,
  type UIMessageStreamOnEndCallback,
  type UIMessageStreamOptions,
} from 'ai';

/** The SDK's errors for a conversation that no later attempt could send. */
const INVALID_CONVERSATION = new Set([
  'AI_InvalidDataContentError',
  'AI_InvalidPromptError',
  'AI_InvalidToolApprovalError',
  'AI_InvalidToolApprovalSignatureError',
  'AI_MissingToolResultsError',
  'AI_ToolCallNotFoundForApprovalError',
]);

type ToolOutput = { type: string; toolCallId: string; toolName: string; error?: unknown };

/** The arguments that `streamChat` supplies to `streamText`, or to an agent's `stream`. Pass all of them. */
export interface ChatPrompt {
  /** The conversation, converted for the model. */
  readonly messages: ModelMessage[];
  /** Aborted with the job's signal, and when the answer fails. */
  readonly abortSignal: AbortSignal;
  /** Keeps the SDK from printing an error that the worker reports anyway. */
  readonly onError: () => void;
  /** Replaces a tool's error before the model reads it. If you pass your own callback, call this one from it. */
  readonly onToolExecutionEnd: (event: { readonly toolOutput: ToolOutput }) => Promise<void>;
}

/** The options of `streamChat`. */
export interface StreamChatOptions<Message extends UIMessage = UIMessage>
  extends Pick<UIMessageStreamOptions<Message>, 'messageMetadata' | 'sendReasoning' | 'sendSources'> {
  /**
   * The conversation, if you load it from your own database.
   *
   * An answer that this job has saved there is ignored.
   * @defaultValue The payload's `messages`, which must not include a system message
   */
  readonly messages?: readonly Message[];
  /** The model's tools. They are needed here only if one of them has `toModelOutput`. */
  readonly tools?: ToolSet;
  /**
   * Receives the finished `responseMessage`, and all `messages`.
   *
   * It is not called for an answer that fails or is stopped, and the attempt fails if it throws. The message has the
   * same id in every attempt, so save it by its id. It lacks the parts that you write with `context.stream`.
   */
  readonly onEnd?: UIMessageStreamOnEndCallback<Message>;
  /**
   * Replaces an error that your tool throws with the result of `onError`, and writes it to the job's log.
   *
   * The model gets the same text as the user, because it could repeat the original, and some providers reject a history
   * that differs from what the model has read. With `false`, both get the error's own text.
   * @defaultValue `true`
   */
  readonly redactToolErrors?: boolean;
  /**
   * Returns the text that replaces a tool's error.
   * @defaultValue A function that returns "An error occurred."
   */
  readonly onError?: (error: unknown) => string;
}

/**
 * Streams a model's answer to `createChat` of `@holdfast/client/ai`, and returns the text of its last step. If the
 * conversation ends with an assistant's message, as after a tool approval, the answer continues that message. See
 * docs/guides/chat.md.
 *
 * An error of the model fails the attempt, and no reader sees it. A retry calls the model and its tools again.
 * @param context In a step with a timeout, pass `{ stream, log, signal }` with the step's signal.
 * @throws UnrecoverableError if the messages are invalid
 * @example
 * ```ts
 * @Process('answer')
 * answer(job: Job<Question>, context: StreamContext) {
 *   return streamChat(job, context, (prompt) => streamText({ model, ...prompt }));
 * }
 * ```
 */
export async function streamChat<Tools extends ToolSet, Message extends UIMessage = UIMessage>(
  job: Pick<Job, 'id' | 'enqueuedAtMs' | 'payload'>,
  context: Pick<StreamContext, 'stream' | 'signal' | 'log'>,
  start: (prompt: ChatPrompt) => ModelAnswer<Tools> | PromiseLike<ModelAnswer<Tools>>,
  options: StreamChatOptions<Message> = {},
): Promise<string> {
  const { messages: _, onEnd, onError, redactToolErrors = true, tools = {}, ...chunkOptions } = options;
  // Another store, or one that was emptied, uses the same job ids again.
  const messageId = `${job.id}-${job.enqueuedAtMs.toString(36)}`;
  const history = (await readMessages(job, options)).filter(({ id }) => id !== messageId);
  // A stopped or failed answer can leave a tool call without a result, which providers reject.
  const messages = await convertToModelMessages(history, { tools, ignoreIncompleteToolCalls: true }).catch((error) => {
    throw error?.code === 'ERR_INVALID_URL' ? invalidConversation(error) : error;
  });
  const redact = redactToolErrors ? toolErrorRedactor(context, onError) : () => {};
  const failure = new AbortController();
  try {
    const answer = await start({
      messages: messages.filter((message) => !isEmptyAnswer(message)),
      abortSignal: AbortSignal.any([context.signal, failure.signal]),
      onError: () => {},
      // Waits until the SDK has passed the original error to its telemetry.
      onToolExecutionEnd: ({ toolOutput }) => Promise.resolve(toolOutput).then(redact),
    });
    const ended = Promise.withResolvers<Parameters<UIMessageStreamOnEndCallback<Message>>[0]>();
    const chunks = toUIMessageStream<Tools, Message>({
      ...chunkOptions,
      stream: ReadableStream.from(checkedParts(answer.stream, context.signal, redact)),
      originalMessages: history,
      generateMessageId: () => messageId,
      // The SDK also calls this after a failure.
      ...(onEnd && { onEnd: ended.resolve }),
    });
    for await (const chunk of chunks) context.stream(chunk);
    context.signal.throwIfAborted();
    const text = await answer.text;
    await onEnd?.(await ended.promise);
    return text;
  } catch (error) {
    failure.abort();
    throw toJobFailure(error);
  }
}

type ModelAnswer<Tools extends ToolSet> = {
  readonly stream: AsyncIterable<TextStreamPart<Tools>>;
  readonly text: PromiseLike<string>;
};

async function readMessages<Message extends UIMessage>(
  { payload }: Pick<Job, 'payload'>,
  options: StreamChatOptions<Message>,
): Promise<readonly Message[]> {
  const messages: readonly Message[] = options.messages ?? Object(payload).messages;
  const source = options.messages ? 'The option `messages`' : "The payload's `messages`";
  const result = await safeValidateUIMessages({ messages });
  if (!result.success) {
    // The SDK's own message quotes the whole conversation.
    const [issue] = Object(result.error.cause).issues ?? [];
    const problem = issue ? `${issue.message} at ${['messages', ...issue.path].join('.')}` : 'It is missing';
    throw new UnrecoverableError(`${source} must be an array of the AI SDK's UI messages. ${problem}.`);
  }
  if (!options.messages && messages.some(({ role }) => role === 'system')) {
    const advice = "Pass `instructions` to streamText() instead, so that a user cannot change the model's rules.";
    throw new UnrecoverableError(`${source} must not include a system message. ${advice}`);
  }
  return messages;
}

/** An early stop leaves such a message, which some providers reject. */
function isEmptyAnswer({ role, content }: ModelMessage): boolean {
  return role === 'assistant' && Array.isArray(content) && content.every((part) => part.type === 'text' && !part.text);
}

/** Returns a function that changes a tool's error in place, because the SDK makes the model's input from that object. */
function toolErrorRedactor(
  context: Pick<StreamContext, 'log'>,
  toText: (error: unknown) => string = () => 'An error occurred.',
): (output: ToolOutput) => void {
  const texts = new Set<unknown>();
  return (output) => {
    if (output.type !== 'tool-error' || texts.has(output.error)) return;
    const { toolName, error } = output;
    output.error = toText(error);
    texts.add(output.error);
    context.log(`The tool ${toolName} failed: ${Error.isError(error) ? error.stack : inspect(error)}`);
  };
}

/** The SDK reports a failure as a part of its stream, which would otherwise be sent to readers. */
async function* checkedParts<Tools extends ToolSet>(
  parts: AsyncIterable<TextStreamPart<Tools>>,
  signal: AbortSignal,
  redact: (output: ToolOutput) => void,
): AsyncGenerator<TextStreamPart<Tools>> {
  const invalidCalls = new Set<string>();
  let isWriting = false;
  for await (const part of parts) {
    signal.throwIfAborted();
    if (part.type === 'error') throw part.error;
    if (part.type === 'abort') throw new Error(`The model's answer was aborted: ${part.reason ?? 'no reason given'}`);
    // `other` is also the reason for a response that was cut off.
    if (
      part.type === 'finish-step' &&
      (part.finishReason === 'error' || (part.finishReason === 'other' && isWriting))
    ) {
      throw new Error(
        `The model did not finish its answer. Its reason was '${part.rawFinishReason ?? part.finishReason}'.`,
      );
    }
    isWriting = part.type.endsWith('-delta');
    if (part.type === 'tool-call' && part.invalid) invalidCalls.add(part.toolCallId);
    // Readers must not see the error even if the application has replaced `onToolExecutionEnd`.
    if (part.type === 'tool-error' && !part.providerExecuted && !invalidCalls.has(part.toolCallId)) {
      if (!InvalidToolInputError.isInstance(part.error)) redact(part);
    }
    yield part;
  }
}

function toJobFailure(error: unknown): unknown {
  // Only the provider's own error has the status and headers, which a queue's retry rules may need.
  if (RetryError.isInstance(error)) return error.lastError;
  return AISDKError.isInstance(error) && INVALID_CONVERSATION.has(error.name) ? invalidConversation(error) : error;
}

function invalidConversation(error: Error): Error {
  return new UnrecoverableError(`The conversation cannot be sent to the model. ${error.message}`, { cause: error });
}
