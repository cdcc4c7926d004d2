import { HoldfastModule } from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { AnswersController } from './answers.controller.js';
import { AnswersProcessor } from './answers.processor.js';
import { ANSWERS } from './question.js';

@Module({
  imports: [
    HoldfastModule.registerQueue({
      name: ANSWERS.queue,
      // Someone is waiting for the answer, so give up soon. The delay is long enough to watch on the page.
      defaults: { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 4_000, jitter: 'none' } },
    }),
  ],
  controllers: [AnswersController],
  providers: [AnswersProcessor],
})
export class AssistantModule {}
