import { HoldfastAdminModule, HoldfastModule } from '@holdfast/nestjs';
import { type DynamicModule, Module } from '@nestjs/common';
import { APP_FILTER } from '@nestjs/core';
import { AssistantModule } from './assistant/assistant.module.js';
import { CatalogModule } from './catalog/catalog.module.js';
import { CustomerModule } from './customer/customer.module.js';
import { authorizeDashboard, DASHBOARD_PATH } from './dashboard-access.js';
import { type DemoConfig } from './demo-config.js';
import { DemoConfigModule } from './demo-config.module.js';
import { FulfillmentModule } from './fulfillment/fulfillment.module.js';
import { ProblemFilter } from './http/problem.filter.js';
import { OrdersModule } from './orders/orders.module.js';
import { queueOptions } from './queue-options.js';
import { ReceiptsModule } from './receipts/receipts.module.js';
import { Receiver } from './receiver/receiver.js';
import { ReceiverModule } from './receiver/receiver.module.js';
import { ReportsModule } from './reports/reports.module.js';
import { ShippingModule } from './shipping/shipping.module.js';
import { ShopPageModule } from './shop-page/shop-page.module.js';
import { WebhooksModule } from './webhooks/webhooks.module.js';
import { WorkerProcesses } from './worker-processes/worker-processes.js';
import { WorkerProcessesModule } from './worker-processes/worker-processes.module.js';

@Module({})
export class AppModule {
  static with(config: DemoConfig): DynamicModule {
    return {
      module: AppModule,
      imports: [
        DemoConfigModule.with(config),
        HoldfastModule.forRootAsync({
          // Opens the queue after the worker processes, if there are any, so that one of them owns the log.
          imports: [WorkerProcessesModule, ReceiverModule],
          inject: [Receiver, WorkerProcesses],
          useFactory: (receiver: Receiver) => ({
            ...queueOptions(config),
            workers: config.processes === 1,
            alerts: { label: 'demo shop', webhook: receiver.alertsUrl },
          }),
        }),
        HoldfastAdminModule.forRoot({
          path: DASHBOARD_PATH,
          authorize: authorizeDashboard,
          allowEnqueue: true,
          environment: { label: 'demo', tone: 'neutral' },
        }),
        OrdersModule,
        FulfillmentModule,
        ReceiptsModule,
        WebhooksModule,
        ReportsModule,
        ShippingModule,
        CatalogModule,
        AssistantModule,
        CustomerModule,
        ShopPageModule,
      ],
      providers: [{ provide: APP_FILTER, useClass: ProblemFilter }],
    };
  }
}
