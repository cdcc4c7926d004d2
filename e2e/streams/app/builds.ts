// The jobs of the streams guide and of the live-progress recipe.
import type { ServerResponse } from 'node:http';
import { InjectQueue, type Job, Process, Processor, Queue, type StreamContext, sendStream } from '@holdfast/nestjs';
import { Controller, Get, NotFoundException, Req, Res } from '@nestjs/common';
import type { Authenticated } from './answers.controller.js';
import { callTest } from './call-test.js';
import { ProgressController } from './progress.controller.js';

type Build = { userId: string };

const runBuild = callTest<string>;

@Processor('builds', { concurrency: 20 })
class BuildsProcessor {
  @Process('build')
  async build({ payload }: Job<Build>, { stream, signal }: StreamContext<string>) {
    for await (const line of runBuild(payload, signal)) stream(line);
  }
}

@Controller('builds')
class BuildsController {
  constructor(@InjectQueue('builds') private readonly builds: Queue<{ build: Build }>) {}

  @Get(':id/stream')
  async follow(@Req() { user, params: { id } }: Authenticated, @Res() response: ServerResponse) {
    if ((await this.builds.job(id))?.payload.userId !== user.id) throw new NotFoundException();
    sendStream(response, this.builds, id);
  }
}

@Processor('exports')
class ExportsProcessor {
  @Process('export')
  async export({ payload }: Job, { progress, signal }: StreamContext) {
    for await (const percent of callTest<number>(payload, signal)) progress(percent);
  }
}

export const builds = {
  queues: ['builds', 'exports'],
  controllers: [BuildsController, ProgressController],
  providers: [BuildsProcessor, ExportsProcessor],
};
