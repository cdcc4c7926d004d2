// Variants of the guide's chat. Each has a queue and a route of the same name.
import { readFile, writeFile } from 'node:fs/promises';
import { InjectQueue, type Job, Process, Processor, Queue, type StreamContext } from '@holdfast/nestjs';
import { streamChat } from '@holdfast/nestjs/ai';
import { Body, Controller, Post, Req } from '@nestjs/common';
import { streamText, tool, type UIMessage } from 'ai';
import { z } from 'zod';
import { AnswersController, type Authenticated } from './answers.controller.js';
import { AnswersProcessor, type Question } from './answers.processor.js';
import { model } from './model.js';

/** The job of a killed worker is retried only when its lease ends, if the store is a database. */
@Processor('answers', { leaseMs: 5000 })
class ShortLeaseProcessor extends AnswersProcessor {}

const tools = {
  locate: tool({ inputSchema: z.object({}), outputSchema: z.string() }),
  refund: tool({ inputSchema: z.object({}), execute: () => 'refunded' }),
};

@Processor('tools')
class ToolsProcessor {
  @Process('answer')
  answer(job: Job<Question>, context: StreamContext) {
    return streamChat(job, context, (prompt) =>
      streamText({ model, tools, toolApproval: { refund: 'user-approval' }, ...prompt }),
    );
  }
}

@Processor('isolated', { isolation: 'process', file: new URL('./isolated-handlers.js', import.meta.url) })
class IsolatedProcessor {}

/** Stands for the application's database. */
const history = {
  load: (chatId: string): Promise<UIMessage[]> =>
    readFile(new URL(`${chatId}.json`, import.meta.url), 'utf8').then(JSON.parse, () => []),
  async save(chatId: string, message: UIMessage) {
    const messages = await history.load(chatId);
    const index = messages.findIndex(({ id }) => id === message.id);
    const earlier = index < 0 ? messages : messages.slice(0, index);
    await writeFile(new URL(`${chatId}.json`, import.meta.url), JSON.stringify([...earlier, message]));
  },
};

@Processor('long')
class LongProcessor {
  @Process('answer')
  async answer(job: Job<{ chatId: string }>, context: StreamContext) {
    return streamChat(job, context, (prompt) => streamText({ model, ...prompt }), {
      messages: await history.load(job.payload.chatId),
      onEnd: ({ responseMessage }) => history.save(job.payload.chatId, responseMessage),
    });
  }
}

@Controller('long')
class LongController extends AnswersController {
  constructor(@InjectQueue('long') private readonly long: Queue) {
    super(long as never);
  }

  @Post()
  override async ask(@Req() { user }: Authenticated, @Body('messages') [message]: [UIMessage]) {
    // Each user has one chat.
    await history.save(user.id, message);
    return this.long.enqueue('answer', { userId: user.id, chatId: user.id });
  }
}

function controllerOf(name: string) {
  @Controller(name)
  class VariantController extends AnswersController {
    constructor(@InjectQueue(name) queue: Queue<{ answer: Question }>) {
      super(queue);
    }
  }
  return VariantController;
}

export const chats = {
  queues: ['answers', 'tools', 'isolated', 'long'],
  controllers: [AnswersController, controllerOf('tools'), controllerOf('isolated'), LongController],
  providers: [ShortLeaseProcessor, ToolsProcessor, IsolatedProcessor, LongProcessor],
};
