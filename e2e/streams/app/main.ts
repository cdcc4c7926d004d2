// Runs the code of the streams guide and the live-progress recipe, as a web process or as a worker.
import 'reflect-metadata';
import { getQueueToken, HoldfastModule, InjectQueue, logStore, Processor, Queue } from '@holdfast/nestjs';
import { postgresStore } from '@holdfast/store-postgres';
import { Controller, Get, Module, Param, Post, UnauthorizedException } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { AnswersController } from './answers.controller.js';
import { AnswersProcessor } from './answers.processor.js';
import { ProgressController } from './progress.controller.js';

const { WORKER_NAME, STORE = '' } = process.env;
const location = JSON.parse(STORE);

/** A short lease, so that the job of a killed worker is retried soon. */
@Processor('answers', { leaseMs: 1000 })
class ShortLeaseProcessor extends AnswersProcessor {}

@Controller('jobs')
class JobsController {
  constructor(@InjectQueue('answers') private readonly answers: Queue) {}

  @Get(':id')
  job(@Param('id') id: string) {
    return this.answers.job(id);
  }

  @Post(':id/cancel')
  cancel(@Param('id') id: string) {
    return this.answers.cancel([id]);
  }
}

@Module({
  imports: [
    HoldfastModule.forRoot({
      store: 'directory' in location ? logStore(location) : postgresStore(location),
      workers: WORKER_NAME !== undefined,
      defaults: { backoff: { kind: 'fixed', baseMs: 0 } },
      around(job, context, work) {
        context.progress(job.attempt);
        return work();
      },
    }),
    HoldfastModule.registerQueue({ name: 'answers' }),
  ],
  controllers: [AnswersController, ProgressController, JobsController],
  providers: [ShortLeaseProcessor, { provide: getQueueToken('exports'), useExisting: getQueueToken('answers') }],
})
class AppModule {}

if (WORKER_NAME === undefined) {
  const app = await NestFactory.create(AppModule, { logger: ['error', 'warn'] });
  app.useGlobalGuards({
    canActivate(context) {
      const request = context.switchToHttp().getRequest();
      const id = request.headers.authorization?.replace('Bearer ', '');
      if (id === undefined) throw new UnauthorizedException();
      request.user = { id };
      return true;
    },
  });
  await app.enableShutdownHooks().listen(0, '127.0.0.1');
  process.send?.(await app.getUrl());
} else {
  await NestFactory.createApplicationContext(AppModule, { logger: ['error', 'warn'] });
  process.send?.('ready');
}
