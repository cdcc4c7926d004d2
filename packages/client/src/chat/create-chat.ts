import type { AbstractChat, ChatInit, UIMessage } from 'ai';
import { dataCallbacks } from './answer-writer.js';
import type { CreateChatOptions } from './chat-options.js';
import { JobTransport } from './job-transport.js';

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
 * useEffect(() => () => void chat.dispose(), [chat]);
 * const { messages, sendMessage, stop, error } = useChat({ chat, resume: true });
 * ```
 */
export function createChat<Message extends UIMessage, Chat extends AbstractChat<Message>>(
  Chat: new (init: ChatInit<Message>) => Chat & AbstractChat<Message>,
  options: CreateChatOptions<Message>,
): Chat;
/** The same, for a framework's package that has its own version of `ai`, and therefore of `AbstractChat`. */
export function createChat<Chat extends { messages: UIMessage[] }>(
  Chat: new (init: object) => Chat,
  options: CreateChatOptions<Chat['messages'][number]>,
): Chat;
export function createChat(
  Chat: new (init: ChatInit<UIMessage>) => AbstractChat<UIMessage>,
  options: CreateChatOptions,
): AbstractChat<UIMessage> {
  const { onToolCall: _, ...init } = options;
  if (!init.id || !init.api)
    throw new TypeError(`createChat() needs id and api, but received ${init.id} and ${init.api}.`);
  const transport = new JobTransport(options);
  const chat = new Chat({
    ...init,
    transport,
    onData: (part) => (dataCallbacks.get(part) ?? init.onData)?.(part),
    onFinish(event) {
      // The SDK reports `ready` after a response that a newer one has replaced.
      // biome-ignore lint/complexity/useLiteralKeys: Only this notation can call a protected method.
      if (event.isAbort && transport.isReading()) chat['setStatus']({ status: 'submitted' });
      init.onFinish?.(event);
    },
  });
  transport.chat = chat;
  const { stop, resumeStream } = chat;
  chat.resumeStream = async (request) => (transport.isReading() ? undefined : resumeStream(request));
  // The SDK's `dispose` would call the `stop` below.
  chat.dispose = stop;
  chat.stop = () => {
    void transport.cancel();
    return stop();
  };
  return chat;
}
