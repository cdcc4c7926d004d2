import { Module } from '@nestjs/common';
import { MailServerModule } from '../mail-server/mail-server.module.js';
import { Mailer } from './mailer.js';
import { ReceiptsProcessor } from './receipts.processor.js';

@Module({ imports: [MailServerModule], providers: [Mailer, ReceiptsProcessor] })
export class ReceiptsModule {}
