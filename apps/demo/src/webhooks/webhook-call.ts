import { RateLimited, UnrecoverableError } from '@holdfast/nestjs';
import { type Order, totalCents } from '../orders/order.js';
import { staged } from '../staged-failures.js';

/** Well below the lease duration, so that a hanging request fails the attempt before the lease can expire. */
const TIMEOUT_MS = 2_000;

/**
 * Notifies the receiver of an order. It may be notified twice, so the order id is sent as an idempotency key.
 *
 * @throws UnrecoverableError on 410 Gone, which skips the remaining attempts
 * @throws RateLimited on 429 with Retry-After, which holds all webhooks for this warehouse without using an attempt
 * @throws Error on any other failure, which the queue retries
 */
export async function callWebhook(
  url: string,
  order: Order,
  signal: AbortSignal,
): Promise<{ readonly status: number }> {
  const timeout = AbortSignal.timeout(TIMEOUT_MS);
  const { status, body, retryAfter } = await post(url, order, AbortSignal.any([signal, timeout])).catch((error) => {
    if (error !== timeout.reason) throw error;
    throw staged(new DOMException(`No response within ${TIMEOUT_MS} ms`, 'TimeoutError'));
  });
  if (status === 410) throw staged(new UnrecoverableError(`The receiver returned 410: ${body}`));
  if (status === 429 && /^\d{1,5}$/.test(retryAfter)) throw new RateLimited(Number(retryAfter) * 1_000);
  if (status < 200 || status > 299) throw staged(new Error(`The receiver returned ${status}: ${body}`));
  return { status };
}

async function post(url: string, order: Order, signal: AbortSignal) {
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', 'Idempotency-Key': order.orderId },
    body: JSON.stringify({ event: 'order.placed', orderId: order.orderId, totalCents: totalCents(order) }),
    redirect: 'error',
    signal,
  });
  // Read the whole body, so that the connection can be reused.
  const body = (await response.text()).trim().slice(0, 200);
  return { status: response.status, body, retryAfter: response.headers.get('Retry-After') ?? '' };
}
