import type { AbstractChat, ChatInit, ChatTransport, UIMessage, UIMessageChunk } from 'ai';
import type { FollowUpdate } from '../follow.js';
import type { FollowOptions } from '../stream-route.js';
import { type AnswerReader, answerChunks, CALLBACK, repeatedChunks } from './answer-chunks.js';
import { chatRoutes } from './chat-routes.js';
import { cancelTurn, currentTurn, startTurn, type Turn, withTurn } from './turn.js';

/**
 * The state of the job that writes an answer.
 * @interface
 */
export type AnswerStatus = Pick<FollowUpdate, 'status' | 'retryAtMs' | 'progress' | 'connected'> & {
  /** The id that the POST has returned. */
  readonly jobId: string;
};

/** The options of `createChat`. All others are those of the SDK's `Chat`. */
export interface CreateChatOptions<Message extends UIMessage = UIMessage>
  extends Omit<ChatInit<Message>, 'transport'>,
    Pick<FollowOptions, 'headers' | 'credentials'> {
  /** Identifies the conversation. It must be the same after a reload. */
  readonly id: string;
  /** The URL of the routes. `POST api` returns `{ id }`, `GET api/ID/stream` follows and `DELETE api/ID` cancels. */
  readonly api: string;
  /**
   * Changes the body of the POST, for example to send only the last message. The body also has the fields of the
   * option `body` of `sendMessage`.
   */
  readonly prepareBody?: (body: {
    id: string;
    messages: Message[];
    trigger: 'submit-message' | 'regenerate-message';
    messageId: string | undefined;
  }) => object;
  /** Called when the job's status, its progress or the connection changes. Use it to show that a retry is due. */
  readonly onStatus?: (status: AnswerStatus) => void;
  /** Called once for each tool call, when the job has completed. The calls of a failed attempt are never reported. */
  readonly onToolCall?: NonNullable<ChatInit<Message>['onToolCall']>;
}

/**
 * Creates a chat of the AI SDK whose answers are written by jobs that call `streamChat`. See docs/guides/chat.md.
 *
 * The current question and its job's id are kept in `sessionStorage`. After a reload, `resumeStream`, which the option
 * `resume` of `useChat` calls, adds the question to `messages` and continues the answer.
 *
 * `stop`, `regenerate` and a new message cancel a running job, but `dispose` does not. A dead job sets the chat's
 * `error`. So does a rejected request, whose error has the HTTP `status`.
 * @param Chat The class `Chat` of your framework's package. For typed messages, pass `Chat<YourMessage>`.
 * @throws TypeError if `id` or `api` is missing
 * @example
 * ```ts
 * const [chat] = useState(() => createChat(Chat, { id: chatId, api: '/answers' }));
 * const { messages, sendMessage, stop, error } = useChat({ chat, resume: true });
 * ```
 */
export function createChat<Message extends UIMessage, Chat extends AbstractChat<Message>>(
  Chat: new (init: ChatInit<Message>) => Chat & AbstractChat<Message>,
  options: CreateChatOptions<Message>,
): Chat;
export function createChat(
  Chat: new (init: ChatInit<UIMessage>) => AbstractChat<UIMessage>,
  options: CreateChatOptions,
): AbstractChat<UIMessage> {
  const { onToolCall: _, ...init } = options;
  for (const name of ['id', 'api'] as const) {
    if (!options[name]) throw new TypeError(`createChat() needs the option ${name}, but received '${options[name]}'.`);
  }
  const transport = jobTransport(() => chat, options);
  const chat: AbstractChat<UIMessage> = new Chat({
    ...init,
    transport,
    onData(part) {
      if (part.type === CALLBACK) (part.data as () => void)();
      else if (!repeatedChunks.has(part)) options.onData?.(part);
    },
  });
  const { stop, resumeStream, sendMessage, regenerate } = chat;
  // The SDK would let two responses write at once. Its queue, if enabled, prevents that.
  const afterStop =
    <Args extends unknown[]>(send: (...args: Args) => Promise<void>) =>
    async (...args: Args): Promise<void> => {
      if (transport.isReading() && !options.experimental_queue) await chat.stop();
      return send(...args);
    };
  chat.sendMessage = afterStop(sendMessage);
  chat.regenerate = afterStop(regenerate);
  chat.resumeStream = async (request) => (transport.isReading() ? undefined : resumeStream(request));
  chat.dispose = stop;
  chat.stop = () => {
    transport.cancel();
    return stop();
  };
  return chat;
}

interface JobTransport extends ChatTransport<UIMessage> {
  isReading(): boolean;
  cancel(): void;
}

function jobTransport(getChat: () => AbstractChat<UIMessage>, options: CreateChatOptions): JobTransport {
  const { id, api, onToolCall, onStatus, prepareBody = (body) => body } = options;
  const key = `holdfast chat ${api} ${id}`;
  let reading: AbortSignal | undefined;
  let lastStatus: string | undefined;

  function report({ status, retryAtMs, progress, connected }: Omit<AnswerStatus, 'jobId'>, jobId: string): void {
    const json = JSON.stringify({ jobId, status, retryAtMs, progress, connected });
    if (json !== lastStatus) onStatus?.(JSON.parse(json));
    lastStatus = json;
  }

  function read(
    turn: Turn,
    abortSignal: AbortSignal | undefined,
    loaded?: UIMessage[],
  ): ReadableStream<UIMessageChunk> {
    turn.reader?.abort();
    const own = new AbortController();
    turn.reader = own;
    abortSignal?.addEventListener('abort', () => own.abort());
    const { signal } = own;
    reading = signal;
    const reader = { chat: getChat(), turn, signal, loaded, onToolCall, onUpdate: report } as AnswerReader;
    return toStream(answerChunks(reader), own);
  }

  function cancel(): void {
    const turn = currentTurn(key, chatRoutes(options));
    if (!turn) return;
    cancelTurn(turn);
    if (turn.saved.jobId) report({ status: 'cancelled', connected: true }, turn.saved.jobId);
  }

  return {
    isReading: () => reading?.aborted === false,
    cancel,
    async sendMessages({ messages, trigger, messageId, body, headers, abortSignal }) {
      cancel();
      const sent = prepareBody({ ...body, id, messages, trigger, messageId });
      return read(startTurn(key, chatRoutes(options, headers), { messages, messageId }, sent), abortSignal);
    },
    async reconnectToStream({ headers, abortSignal }) {
      const routes = chatRoutes(options, headers);
      routes.resumeCancellations();
      const turn = currentTurn(key, routes);
      if (!turn) return null;
      const chat = getChat();
      const loaded = chat.messages;
      // Whatever follows the question stays until it is known that the job still exists.
      if (!loaded.some(({ id }) => id === turn.saved.messages[0]?.id)) chat.messages = withTurn(loaded, turn.saved);
      return read(turn, abortSignal, loaded);
    },
  };
}

/** Aborting `controller` ends the stream at once, and the stream's end aborts `controller`. */
function toStream<Value>(values: AsyncIterator<Value>, controller: AbortController): ReadableStream<Value> {
  const { signal } = controller;
  return new ReadableStream(
    {
      start: (stream) => signal.addEventListener('abort', () => stream.error(signal.reason)),
      pull: (stream) =>
        values.next().then(
          ({ done, value }) => {
            if (!done) return stream.enqueue(value);
            stream.close();
            controller.abort();
          },
          (error) => {
            stream.error(error);
            controller.abort();
          },
        ),
      cancel: () => controller.abort(),
    },
    { highWaterMark: 0 },
  );
}
