import { Chat, useChat } from '@ai-sdk/react';
import { createChat } from '@holdfast/client/ai';

const chat = createChat(Chat, { id: 'first', api: '/answers' });

export function useAnswers() {
  return useChat({ chat, resume: true });
}

// @ts-expect-error With skipLibCheck, a type that does not resolve would accept this.
export const wrong: string = chat.messages;
