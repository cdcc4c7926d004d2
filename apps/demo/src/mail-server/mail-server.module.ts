import { Module, type OnApplicationBootstrap } from '@nestjs/common';
import { type DemoConfig } from '../demo-config.js';
import { DEMO_CONFIG } from '../demo-config.module.js';
import { MailServer } from './mail-server.js';
import { MailStore } from './mail-store.js';
import { MailsController } from './mails.controller.js';

@Module({
  controllers: [MailsController],
  providers: [
    {
      provide: MailStore,
      inject: [DEMO_CONFIG],
      useFactory: (config: DemoConfig) => MailStore.open(config.mailDirectory),
    },
    // An async factory, so that the server is listening before any sender is constructed.
    { provide: MailServer, inject: [MailStore], useFactory: (store: MailStore) => MailServer.start(store) },
  ],
  exports: [MailServer, MailStore],
})
export class MailServerModule implements OnApplicationBootstrap {
  constructor(private readonly store: MailStore) {}

  /** Cleanup waits until bootstrap, so that a demo that cannot open the queue removes nothing. */
  async onApplicationBootstrap(): Promise<void> {
    await this.store.removeTemporaryFiles();
  }
}
