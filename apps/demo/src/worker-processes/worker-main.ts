// A process that only runs jobs. The mail server and the webhook receiver that they call are in the shop's process.
import 'reflect-metadata';
import { HoldfastModule } from '@holdfast/nestjs';
import { type DynamicModule } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { AssistantModule } from '../assistant/assistant.module.js';
import { CatalogModule } from '../catalog/catalog.module.js';
import { DemoConfigModule } from '../demo-config.module.js';
import { explain } from '../explain-error.js';
import { FulfillmentModule } from '../fulfillment/fulfillment.module.js';
import { MailServer } from '../mail-server/mail-server.js';
import { RECEIPTS, WEBHOOK_GROUPS, WEBHOOKS } from '../orders/queues.js';
import { queueOptions } from '../queue-options.js';
import { Mailer } from '../receipts/mailer.js';
import { ReceiptsProcessor } from '../receipts/receipts.processor.js';
import { Receiver } from '../receiver/receiver.js';
import { ReportsModule } from '../reports/reports.module.js';
import { ShippingModule } from '../shipping/shipping.module.js';
import { UnexpectedErrorLogger } from '../staged-failures.js';
import { WebhooksProcessor } from '../webhooks/webhooks.processor.js';
import { type WorkerSetup } from './worker-processes.js';

function workerModule({ config, mailPort, receiverUrl }: WorkerSetup): DynamicModule {
  return {
    module: class WorkerModule {},
    imports: [
      DemoConfigModule.with(config),
      HoldfastModule.forRoot(queueOptions(config)),
      HoldfastModule.registerQueue({ name: RECEIPTS.queue }, { name: WEBHOOKS.queue, groups: WEBHOOK_GROUPS }),
      FulfillmentModule,
      ReportsModule,
      ShippingModule,
      CatalogModule,
      AssistantModule,
    ],
    providers: [
      { provide: MailServer, useValue: { port: mailPort } },
      { provide: Receiver, useValue: { url: receiverUrl } },
      Mailer,
      ReceiptsProcessor,
      WebhooksProcessor,
      // Before any job runs, because a poison order may kill this process at once.
      { provide: 'opened', useValue: { onModuleInit: () => void (process.connected && process.send?.('opened')) } },
    ],
  };
}

try {
  const app = await NestFactory.createApplicationContext(workerModule(JSON.parse(String(process.argv[2]))), {
    abortOnError: false,
    bufferLogs: true,
    autoFlushLogs: false,
    logger: new UnexpectedErrorLogger(),
  });
  app.flushLogs();
  app.enableShutdownHooks(['SIGTERM', 'SIGINT'], { useProcessExit: true });
  const stop = () => process.kill(process.pid, 'SIGTERM');
  if (process.connected) process.once('disconnect', stop);
  else stop();
} catch (error) {
  console.error(explain(error));
  process.exit(1);
}
