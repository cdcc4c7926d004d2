import type { AbstractChat, ChatInit, UIMessage, UIMessageChunk } from 'ai';
import type { FollowUpdate } from '../follow.js';
import { continuedMessage, endTurn, type Turn, withTurn } from './turn.js';

/** The type of a chunk whose data is a function, which the chat's `onData` calls. */
export const CALLBACK = 'data-holdfast-callback';

/** The chunks that a replay repeats, and that `onData` has therefore had already. */
export const repeatedChunks = new WeakSet<object>();

export interface AnswerReader extends Pick<ChatInit<UIMessage>, 'onToolCall'> {
  readonly chat: AbstractChat<UIMessage>;
  readonly turn: Turn;
  readonly signal: AbortSignal;
  /** The chat's messages before it resumed the answer. It is missing if the chat has sent the question itself. */
  readonly loaded: UIMessage[] | undefined;
  onUpdate(update: FollowUpdate, jobId: string): void;
}

/** Yields one response for the SDK, however often the job's stream starts again. */
export async function* answerChunks(reader: AnswerReader): AsyncGenerator<UIMessageChunk> {
  const { chat, turn, signal } = reader;
  let { loaded } = reader;
  const jobId = (await turn.started) ?? failUnsent(reader);
  let shown: readonly UIMessageChunk[] | undefined;
  try {
    for await (const update of turn.routes.follow(jobId, signal)) {
      reader.onUpdate(update, jobId);
      if (!update.connected) continue;
      const { all, values, end } = update;
      if (end) endTurn(turn);
      if (end === 'missing') throw Object.assign(new Error('The answer no longer exists.'), { status: 404 });
      if (update.incomplete || update.omitted > 0) throw new Error('A part of the answer is missing.');
      const answerId = all.find((chunk) => chunk.type === 'start')?.messageId;
      if (loaded) restoreTurn(reader, loaded, answerId);
      loaded = undefined;
      // Data can come before the chunk that gives the message its id.
      const isReplay = !shown || update.reset || values.some(({ type }) => type === 'start');
      if (isReplay) yield* afterEarlierChunks(() => signal.aborted || restartMessage(reader, answerId));
      yield* isReplay ? compact(all, shown) : compact(values);
      shown = all;
      if (end) return yield* finish(reader, update);
    }
  } catch (error) {
    if (Object(error).status !== 404) throw error;
    endTurn(turn);
    if (!loaded) throw error;
    // The job was deleted while the page was closed.
    chat.messages = loaded;
    throw stopped();
  }
}

function failUnsent({ chat, turn }: AnswerReader): never {
  endTurn(turn);
  const { messages, messageId } = turn.saved;
  // The request has arrived if the application has an answer to a new question.
  if (!messageId && chat.lastMessage?.id !== messages.at(-1)?.id) throw stopped();
  chat.messages = withTurn(chat.messages, turn.saved);
  throw new Error('The page was reloaded while the message was being sent.');
}

function restoreTurn({ chat, turn }: AnswerReader, loaded: UIMessage[], answerId: string | undefined): void {
  const lastId = loaded.at(-1)?.id;
  if (lastId !== answerId && lastId !== turn.saved.messages.at(-1)?.id && loaded.some(({ id }) => id === answerId)) {
    // The conversation has continued elsewhere since this answer.
    endTurn(turn);
    throw stopped();
  }
  chat.messages = withTurn(chat.messages, turn.saved);
}

/**
 * Takes back what the job has written. No chunk can do that: `reset-step` removes only the last step, and a replay that
 * `resumeStream` starts would end the response and lose the parts of a continued message. So this replaces the message
 * in the SDK's private state.
 */
function restartMessage({ chat, turn }: AnswerReader, answerId: string | undefined): void {
  // biome-ignore lint/complexity/useLiteralKeys: Only this notation can read a private member.
  const state: { message: UIMessage } = chat['activeResponse'].state;
  const { id } = state.message;
  chat.messages = chat.messages.flatMap((message) =>
    message.id === id ? (continuedMessage(turn.saved) ?? []) : message,
  );
  state.message = continuedMessage(turn.saved) ?? { id: answerId ?? id, role: 'assistant', parts: [] };
}

async function* finish(
  { onToolCall, signal }: AnswerReader,
  { all, end }: FollowUpdate<UIMessageChunk>,
): AsyncGenerator<UIMessageChunk> {
  yield* afterEarlierChunks(() => {});
  if (end === 'dead') throw new Error('The answer failed.');
  if (end === 'cancelled') throw stopped();
  // Tools run only now, because a replay would repeat a call, and a retry would take it back.
  for (const [index, chunk] of all.entries()) {
    if (chunk.type !== 'tool-input-available' || chunk.providerExecuted || signal.aborted) continue;
    const boundary = all.slice(index).find(({ type }) => type === 'reset-step' || type === 'finish-step');
    if (boundary?.type !== 'reset-step') await onToolCall?.({ toolCall: chunk as never });
  }
}

/** Calls `callback` when the SDK has processed the earlier chunks, which it does asynchronously. */
async function* afterEarlierChunks(callback: () => void): AsyncGenerator<UIMessageChunk> {
  const called = Promise.withResolvers<void>();
  yield { type: CALLBACK, transient: true, data: () => called.resolve(callback()) };
  await called.promise;
}

/** Joins adjacent deltas, because the SDK copies the message for each chunk. It also changes chunks, so it gets copies. */
function compact(chunks: readonly UIMessageChunk[], shown: readonly UIMessageChunk[] = []): UIMessageChunk[] {
  const joined: Record<string, unknown>[] = [];
  for (const [index, chunk] of chunks.entries()) {
    const next: Record<string, unknown> = { ...chunk };
    const last = joined.at(-1);
    const field = ['delta', 'inputTextDelta'].find((name) => name in next);
    if (field && last?.type === chunk.type && last.id === next.id && last.toolCallId === next.toolCallId) {
      Object.assign(last, next, { [field]: `${last[field]}${next[field]}` });
    } else {
      if ('data' in next && JSON.stringify(next) === JSON.stringify(shown[index])) repeatedChunks.add(next);
      joined.push(next);
    }
  }
  return joined as UIMessageChunk[];
}

/** The SDK ends a response with this error as after `stop`: it shows no error, and sends nothing automatically. */
function stopped(): Error {
  return new DOMException('The answer was stopped.', 'AbortError');
}
