import type { Job, StreamContext } from '@holdfast/nestjs';
import { streamChat } from '@holdfast/nestjs/ai';
import { streamText } from 'ai';
import type { Question } from './answers.processor.js';
import { model } from './model.js';

export default {
  answer: (job: Job<Question>, context: StreamContext) =>
    streamChat(job, context, (prompt) => streamText({ model, ...prompt })),
};
