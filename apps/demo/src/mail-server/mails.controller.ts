import { Controller, Get, Header, NotFoundException, Param } from '@nestjs/common';
import { MailStore } from './mail-store.js';

@Controller('mails')
export class MailsController {
  constructor(private readonly store: MailStore) {}

  @Get()
  list() {
    return this.store.list();
  }

  /** Serves the raw message as plain text, so that a browser never renders its HTML. */
  @Get(':file')
  @Header('Content-Type', 'text/plain; charset=utf-8')
  @Header('X-Content-Type-Options', 'nosniff')
  async read(@Param('file') file: string): Promise<string> {
    const mail = await this.store.read(file);
    if (mail === undefined) throw new NotFoundException('Mail not found.');
    return mail.toString('utf8');
  }
}
