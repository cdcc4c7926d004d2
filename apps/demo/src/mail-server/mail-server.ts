import { once } from 'node:events';
import { Logger, type OnApplicationShutdown } from '@nestjs/common';
import { SMTPServer, type SMTPServerDataStream } from 'smtp-server';
import { LOOPBACK, portOf } from '../http/free-port.js';
import { readMailHeader } from './mail-header.js';
import { type MailStore } from './mail-store.js';

const MESSAGE_BYTES_MAX = 1024 * 1024;

/** A local SMTP server that stands in for a real shop's mail provider. */
export class MailServer implements OnApplicationShutdown {
  readonly port: number;
  readonly #server: SMTPServer;

  private constructor(server: SMTPServer) {
    this.#server = server;
    this.port = portOf(server.server);
  }

  /** Resolves once the server is listening on a free loopback port. */
  static async start(store: MailStore): Promise<MailServer> {
    const server = new SMTPServer({
      banner: 'Holdfast demo mail server',
      disabledCommands: ['AUTH', 'STARTTLS'],
      disableReverseLookup: true,
      size: MESSAGE_BYTES_MAX,
      closeTimeout: 500,
      onData: (stream, _session, callback) => {
        receive(stream, store).then((reply) => callback(null, reply), callback);
      },
    });
    server.on('error', (error) => new Logger('Mail').error(error.message));
    server.listen(0, LOOPBACK);
    await once(server.server, 'listening');
    return new MailServer(server);
  }

  async onApplicationShutdown(): Promise<void> {
    await new Promise<void>((resolve) => this.#server.close(resolve));
  }
}

/**
 * Returns the text of the 250 reply. That reply makes this server responsible for the mail, so it is sent only once the
 * mail is durable. An error becomes a 4xx or 5xx reply, which leaves the sender responsible.
 */
async function receive(stream: SMTPServerDataStream, store: MailStore): Promise<string> {
  const message = await readAll(stream);
  if (stream.sizeExceeded) throw smtpError(552, `The mail is larger than ${MESSAGE_BYTES_MAX} bytes.`);
  const header = readMailHeader(message);
  if (header === undefined) throw smtpError(550, 'The mail has no Message-ID, which is required to detect duplicates.');
  const outcome = await store.save(message, header);
  return outcome === 'stored' ? 'Stored' : 'Dropped as a duplicate';
}

/** Reads the stream to its end, as SMTP requires, but buffers no more than the size limit. */
async function readAll(stream: SMTPServerDataStream): Promise<Buffer> {
  const parts: Buffer[] = [];
  let bytes = 0;
  for await (const part of stream) {
    bytes += part.length;
    if (bytes <= MESSAGE_BYTES_MAX) parts.push(part);
  }
  return Buffer.concat(parts);
}

function smtpError(responseCode: number, message: string): Error {
  return Object.assign(new Error(message), { responseCode });
}
