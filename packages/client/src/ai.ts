export { type AnswerStatus, type CreateChatOptions, createChat } from './chat/create-chat.js';
