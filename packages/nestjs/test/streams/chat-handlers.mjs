import { streamText } from 'ai';
import { streamChat } from '../../dist/ai/index.js';
import { scriptedModel } from './chat-model.mjs';

export default {
  answer(job, context) {
    return streamChat(job, context, (prompt) => streamText({ model: scriptedModel(['In ', 'a thread.']), ...prompt }));
  },
};
