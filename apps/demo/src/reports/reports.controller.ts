import { type ServerResponse } from 'node:http';
import { InjectQueue, Queue, sendStream } from '@holdfast/nestjs';
import { Controller, Get, Param, Post, Res } from '@nestjs/common';
import { REPORTS } from '../orders/queues.js';

@Controller('reports')
export class ReportsController {
  constructor(@InjectQueue(REPORTS.queue) private readonly reports: Queue) {}

  @Post()
  async start(): Promise<{ readonly jobId: string }> {
    const { id } = await this.reports.enqueue('write-report', null);
    return { jobId: id };
  }

  /** The shop has no accounts. A real application must check that the job belongs to the user. */
  @Get(':id/stream')
  follow(@Param('id') id: string, @Res() response: ServerResponse): void {
    sendStream(response, this.reports, id);
  }
}
