import { HoldfastModule } from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { REPORTS, WEBHOOKS } from '../orders/queues.js';
import { ReportsController } from './reports.controller.js';
import { ReportsProcessor } from './reports.processor.js';

@Module({
  imports: [HoldfastModule.registerQueue({ name: REPORTS.queue }, { name: WEBHOOKS.queue })],
  controllers: [ReportsController],
  providers: [ReportsProcessor],
})
export class ReportsModule {}
