export type { AnswerStatus, CreateChatOptions } from './chat/chat-options.js';
export { createChat } from './chat/create-chat.js';
