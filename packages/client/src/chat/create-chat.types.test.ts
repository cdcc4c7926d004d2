import { AbstractChat, type ChatInit, type UIMessage } from 'ai';
import { expectTypeOf, it } from 'vitest';
import { createChat } from '../ai.js';

/** The signature of the classes of React, Vue and Svelte. */
class Chat<Message extends UIMessage = UIMessage> extends AbstractChat<Message> {
  readonly framework = true;

  constructor(init: ChatInit<Message>) {
    super({ ...init, state: {} as never });
  }
}

type Typed = UIMessage<{ tokens: number }, { note: string }, { locate: { input: { city: string }; output: string } }>;

it("returns the framework's class, with the type of its messages", () => {
  const options = { id: 'chat', api: '/answers' };
  expectTypeOf(createChat(Chat, options)).toEqualTypeOf<Chat<UIMessage>>();
  expectTypeOf(createChat(Chat, { ...options, messages: [] as Typed[] })).toEqualTypeOf<Chat<Typed>>();
  const chat = createChat(Chat<Typed>, {
    ...options,
    onData: ({ data }) => expectTypeOf(data).toEqualTypeOf<string>(),
    prepareBody: ({ messages }) => ({ tokens: messages[0]?.metadata?.tokens }),
    onToolCall({ toolCall }) {
      if (!toolCall.dynamic) expectTypeOf(toolCall.input).toEqualTypeOf<{ city: string }>();
    },
  });
  expectTypeOf(chat).toEqualTypeOf<Chat<Typed>>();
});
