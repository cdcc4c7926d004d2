import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import { createTransport } from 'nodemailer';
import { LOOPBACK } from '../http/free-port.js';
import { MailServer } from '../mail-server/mail-server.js';
import { receiptMessageId } from '../mail-server/message-id.js';
import { type Order } from '../orders/order.js';
import { renderReceipt } from './render-receipt.js';

/** Sends receipts over a small pool of SMTP connections. */
@Injectable()
export class Mailer implements OnApplicationShutdown {
  readonly #transport;

  constructor(mailServer: MailServer) {
    this.#transport = createTransport({
      pool: true,
      host: LOOPBACK,
      port: mailServer.port,
      secure: false,
      ignoreTLS: true,
      maxConnections: 5,
      // Leave retries to the queue, which counts and displays each attempt.
      maxRequeues: 0,
      connectionTimeout: 2_000,
      greetingTimeout: 2_000,
      socketTimeout: 5_000,
    });
  }

  /** Resolves once the mail server has accepted the mail. Sending the same receipt twice is safe. */
  async sendReceipt(order: Order): Promise<{ readonly messageId: string; readonly response: string }> {
    const receipt = renderReceipt(order);
    const messageId = receiptMessageId(order.orderId);
    const sent = await this.#transport.sendMail({
      messageId,
      from: { name: 'Holdfast Shop', address: 'receipts@shop.holdfast.example' },
      to: { name: order.customer.name, address: order.customer.email },
      date: new Date(order.placedAtMs),
      ...receipt,
    });
    return { messageId, response: sent.response };
  }

  onApplicationShutdown(): void {
    this.#transport.close();
  }
}
