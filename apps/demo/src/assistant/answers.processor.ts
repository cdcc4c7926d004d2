import { type Job, Process, Processor, type StreamContext } from '@holdfast/nestjs';
import { streamChat } from '@holdfast/nestjs/ai';
import { streamText } from 'ai';
import { mockModel } from './mock-model.js';
import { ANSWERS, type Question } from './question.js';

@Processor(ANSWERS.queue, { concurrency: 20 })
export class AnswersProcessor {
  /** For real answers, replace the mock with a model from one of the AI SDK's providers. */
  @Process(ANSWERS.job)
  answer(job: Job<Question>, context: StreamContext): Promise<string> {
    return streamChat(job, context, (prompt) => streamText({ model: mockModel(job), ...prompt }));
  }
}
