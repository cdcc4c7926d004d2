import { Module } from '@nestjs/common';
import { type DemoConfig } from '../demo-config.js';
import { DEMO_CONFIG } from '../demo-config.module.js';
import { MailServer } from '../mail-server/mail-server.js';
import { MailServerModule } from '../mail-server/mail-server.module.js';
import { Receiver } from '../receiver/receiver.js';
import { ReceiverModule } from '../receiver/receiver.module.js';
import { WorkerProcesses } from './worker-processes.js';

@Module({
  imports: [MailServerModule, ReceiverModule],
  providers: [
    {
      provide: WorkerProcesses,
      inject: [DEMO_CONFIG, MailServer, Receiver],
      useFactory: (config: DemoConfig, { port }: MailServer, { url }: Receiver) =>
        WorkerProcesses.start({ config, mailPort: port, receiverUrl: url }),
    },
  ],
  exports: [WorkerProcesses],
})
export class WorkerProcessesModule {}
