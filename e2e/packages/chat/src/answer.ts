import {
  getQueueToken,
  HoldfastModule,
  type Job,
  logStore,
  Process,
  Processor,
  type Queue,
  type StreamContext,
} from '@holdfast/nestjs';
import { streamChat } from '@holdfast/nestjs/ai';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { simulateReadableStream, streamText, type UIMessage } from 'ai';
import { MockLanguageModelV4 } from 'ai/test';

const model = new MockLanguageModelV4({
  doStream: async () => ({
    stream: simulateReadableStream({
      chunks: [
        { type: 'text-start', id: 'text' },
        { type: 'text-delta', id: 'text', delta: 'Forty-two' },
        { type: 'text-end', id: 'text' },
        {
          type: 'finish',
          finishReason: { unified: 'stop', raw: 'stop' },
          usage: {
            inputTokens: { total: 1, noCache: 1, cacheRead: 0, cacheWrite: 0 },
            outputTokens: { total: 1, text: 1, reasoning: 0 },
          },
        },
      ],
    }),
  }),
});

@Processor('answers')
class AnswersProcessor {
  @Process('answer')
  answer(job: Job<{ messages: UIMessage[] }>, context: StreamContext) {
    return streamChat(job, context, (prompt) => streamText({ model, ...prompt }));
  }
}

@Module({
  imports: [HoldfastModule.forRoot({ store: logStore() }), HoldfastModule.registerQueue({ name: 'answers' })],
  providers: [AnswersProcessor],
})
class ChatModule {}

/** Starts an application, and returns the mock model's answer to one question. */
export async function answer(): Promise<unknown> {
  const app = await NestFactory.createApplicationContext(ChatModule, { logger: ['error'] });
  try {
    const answers = app.get<Queue>(getQueueToken('answers'));
    const messages = [{ id: 'question', role: 'user', parts: [{ type: 'text', text: 'How many?' }] }];
    const { id } = await answers.enqueue('answer', { messages }, { maxAttempts: 1 });
    return await answers.waitFor(id);
  } finally {
    await app.close();
  }
}
