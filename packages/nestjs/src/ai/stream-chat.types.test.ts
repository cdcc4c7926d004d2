import { streamText, ToolLoopAgent, tool, type UIMessage } from 'ai';
import { MockLanguageModelV4 } from 'ai/test';
import { expectTypeOf, it } from 'vitest';
import { z } from 'zod';
import type { Job, StreamContext } from '../index.js';
import { streamChat } from './index.js';

type Typed = UIMessage<{ tokens: number }>;

const model = new MockLanguageModelV4();
const tools = { find: tool({ inputSchema: z.object({ city: z.string() }), execute: ({ city }) => city }) };

it('accepts streamText and agents, and keeps the type of the messages', () => {
  const answer = (job: Job<{ messages: Typed[] }>, context: StreamContext) => [
    streamChat(job, context, (prompt) => streamText({ model, ...prompt })),
    streamChat(job, context, (prompt) => new ToolLoopAgent({ model, tools }).stream(prompt)),
    streamChat(job, context, (prompt) => streamText({ model, tools, ...prompt }), {
      tools,
      messages: job.payload.messages,
      messageMetadata: () => ({ tokens: 1 }),
      onEnd: async ({ responseMessage }) => void expectTypeOf(responseMessage).toEqualTypeOf<Typed>(),
    }),
  ];
  expectTypeOf(answer).returns.toEqualTypeOf<Promise<string>[]>();
});
