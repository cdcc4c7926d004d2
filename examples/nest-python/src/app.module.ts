import { HoldfastGatewayModule } from '@holdfast/gateway';
import { HoldfastAdminModule, HoldfastModule, InjectQueue, logStore, Queue } from '@holdfast/nestjs';
import { Body, Controller, Module, Post } from '@nestjs/common';

interface Report {
  values: number[];
}

@Controller('reports')
class ReportsController {
  constructor(@InjectQueue('reports') private readonly reports: Queue<{ summarize: Report }>) {}

  @Post()
  create(@Body() report: Report) {
    return this.reports.enqueue('summarize', report);
  }
}

const password = process.env.DASHBOARD_PASSWORD;

@Module({
  imports: [
    HoldfastModule.forRoot({ store: logStore() }),
    // Fewer attempts than the default of 20, so that you can see a job become a dead letter.
    HoldfastModule.registerQueue({ name: 'reports', defaults: { maxAttempts: 3 } }),
    // SQS clients on this machine can use the listed queues, and no others.
    HoldfastGatewayModule.forRoot({
      sqs: { port: Number(process.env.SQS_PORT ?? 9324) },
      queues: { reports: { visibilityTimeoutMs: 30_000 } },
    }),
    HoldfastAdminModule.forRoot({
      path: '/admin/queues',
      ...(password ? { users: [{ name: 'admin', password, role: 'admin' }] } : { allowLoopbackInDevelopment: true }),
    }),
  ],
  controllers: [ReportsController],
})
export class AppModule {}
