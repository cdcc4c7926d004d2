// Preloaded into the demo with --import. Keeps each receipt running until the process receives SIGUSR2.
import { once } from 'node:events';
import { pathToFileURL } from 'node:url';
import { isMainThread } from 'node:worker_threads';

if (isMainThread) {
  const { Mailer } = await import(new URL('receipts/mailer.js', pathToFileURL(process.argv[1] ?? '')).href);
  const { sendReceipt } = Mailer.prototype;

  /** @param {unknown} order */
  Mailer.prototype.sendReceipt = async function (order) {
    await once(process, 'SIGUSR2');
    return sendReceipt.call(this, order);
  };
}
