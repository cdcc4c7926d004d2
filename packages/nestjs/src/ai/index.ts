export { type ChatPrompt, type StreamChatOptions, streamChat } from './stream-chat.js';
