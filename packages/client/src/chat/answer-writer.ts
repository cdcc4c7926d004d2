import type { AbstractChat, UIMessage, UIMessageChunk } from 'ai';
import type { FollowUpdate } from '../follow.js';
import { continuedMessage, type SentMessages } from './turn.js';

/** Replaces `onData` for some chunks. The SDK calls it with the same object, after it has applied earlier chunks. */
export const dataCallbacks = new WeakMap<object, () => void>();

/** Writes a job's stream as one response of the SDK, however often that stream starts again. */
export class AnswerWriter {
  readonly #chat: AbstractChat<UIMessage>;
  readonly #sent: SentMessages;
  readonly #stream: ReadableStreamDefaultController;
  #shown: readonly UIMessageChunk[] | undefined;

  constructor(chat: AbstractChat<UIMessage>, sent: SentMessages, stream: ReadableStreamDefaultController) {
    this.#chat = chat;
    this.#sent = sent;
    this.#stream = stream;
  }

  /** Resolves when the chat shows the update. */
  async write({ all, values, reset }: FollowUpdate<UIMessageChunk>): Promise<void> {
    // Data can come before the chunk that gives the message its id.
    if (!this.#shown || reset || answerIdOf(values)) {
      this.#restart(answerIdOf(all));
      this.#enqueue(all, this.#shown);
    } else {
      this.#enqueue(values);
    }
    this.#shown = all;
    const marker = { type: 'data-holdfast', transient: true };
    await new Promise<void>((resolve) => {
      dataCallbacks.set(marker, resolve);
      this.#stream.enqueue(marker);
    });
  }

  /**
   * Takes back what the job has written. No chunk can do that: `reset-step` removes only the last step, and a replay
   * through `resumeStream` ends the response and empties a continued message. So this changes the SDK's private state.
   */
  #restart(answerId: string | undefined): void {
    const chat = this.#chat;
    // biome-ignore lint/complexity/useLiteralKeys: Only this notation can read a private member.
    const state: { message: UIMessage } = chat['activeResponse'].state;
    const { id } = state.message;
    chat.messages = chat.messages.flatMap((message) =>
      message.id === id ? (continuedMessage(this.#sent) ?? []) : message,
    );
    state.message = continuedMessage(this.#sent) ?? { id: answerId ?? id, role: 'assistant', parts: [] };
  }

  /** Joins adjacent deltas, because the SDK copies the message for each chunk. It gets copies, which it may change. */
  #enqueue(chunks: readonly Record<string, unknown>[], shown: readonly UIMessageChunk[] = []): void {
    const joined: Record<string, unknown>[] = [];
    for (const [index, { ...next }] of chunks.entries()) {
      const last = joined.at(-1) ?? {};
      const field = ['delta', 'inputTextDelta'].find((name) => name in next);
      if (field && last.type === next.type && last.id === next.id && last.toolCallId === next.toolCallId) {
        Object.assign(last, next, { [field]: `${last[field]}${next[field]}` });
      } else {
        if ('data' in next && JSON.stringify(next) === JSON.stringify(shown[index])) dataCallbacks.set(next, () => {});
        joined.push(next);
      }
    }
    for (const chunk of joined) this.#stream.enqueue(chunk);
  }
}

export function answerIdOf(chunks: readonly UIMessageChunk[]): string | undefined {
  return chunks.find((chunk) => chunk.type === 'start')?.messageId;
}
