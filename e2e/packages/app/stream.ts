// Follows a stream through compression and global interceptors, and shuts down while that response is open.
import 'reflect-metadata';
import { rmSync } from 'node:fs';
import {
  type ContextOf,
  defineQueue,
  getQueueToken,
  HoldfastModule,
  InjectQueue,
  logStore,
  Process,
  Processor,
  type QueueOf,
  Snooze,
  sendStream,
  typed,
} from '@holdfast/nestjs';
import { Controller, Get, Module, Param, Res } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { GracefulShutdownModule, setupGracefulShutdown } from 'nestjs-graceful-shutdown';
import { map, timeout } from 'rxjs';
import { addPlugins, createAdapter, type Reply, setCookie } from './adapter.js';

const directory = 'stream-data';
/** Longer than the test may take. */
const LONG_MS = 600_000;

const Answers = defineQueue('answers', { answer: { stream: typed<string>() } });

@Processor(Answers)
class AnswersProcessor {
  @Process(Answers, 'answer')
  answer(_job: unknown, { stream }: ContextOf<typeof Answers, 'answer'>) {
    stream('word');
    throw new Snooze(LONG_MS);
  }
}

@Controller()
class AnswersController {
  constructor(@InjectQueue(Answers) private readonly answers: QueueOf<typeof Answers>) {}

  @Get(':id')
  follow(@Param('id') id: string, @Res() response: Reply) {
    setCookie(response);
    sendStream(response, this.answers, id);
  }
}

@Module({
  imports: [
    GracefulShutdownModule.forRoot({ gracefulShutdownTimeout: LONG_MS }),
    HoldfastModule.forRoot({ store: logStore({ directory }), graceMs: LONG_MS }),
    HoldfastModule.registerQueue(Answers),
  ],
  controllers: [AnswersController],
  providers: [AnswersProcessor],
})
class AppModule {}

async function main() {
  rmSync(directory, { recursive: true, force: true });
  const app = await NestFactory.create(AppModule, createAdapter(), { logger: ['error', 'warn'] });
  setupGracefulShutdown({ app });
  await addPlugins(app);
  app.enableCors();
  app.useGlobalInterceptors(
    { intercept: (_, next) => next.handle().pipe(map((data) => ({ data }))) },
    { intercept: (_, next) => next.handle().pipe(timeout(5000)) },
  );
  await app.listen(0, '127.0.0.1');
  const { id } = await app.get(getQueueToken(Answers)).enqueue('answer', null);
  const { headers, body } = await fetch(`${await app.getUrl()}/${id}`);
  let text = '';
  let closed: Promise<void> | undefined;
  for await (const part of body!.pipeThrough(new TextDecoderStream())) {
    text += part;
    if (text.includes('word')) closed ??= app.close();
  }
  await closed;
  console.log(
    JSON.stringify({
      values: [...text.matchAll(/^data: (.*)/gm)].flatMap(([, data]) => JSON.parse(data!).values),
      encoding: headers.get('content-encoding'),
      origin: headers.get('access-control-allow-origin'),
      cookie: headers.get('set-cookie')?.split(';')[0],
    }),
  );
}

// CommonJS has no top-level await.
main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
