import { createHash } from 'node:crypto';

const SHOP_DOMAIN = 'shop.holdfast.example';

/**
 * Derives a receipt's Message-ID from the order id alone. Every attempt therefore sends the same id, which lets the
 * mail server detect duplicates.
 */
export function receiptMessageId(orderId: string): string {
  return `<order-${orderId}@${SHOP_DOMAIN}>`;
}

/**
 * Maps a Message-ID to a unique file name. Ids other than the shop's own are hashed, so that untrusted text never
 * becomes a path.
 */
export function mailFileName(messageId: string): string {
  const orderId = receiptPattern.exec(messageId)?.[1];
  if (orderId !== undefined) return `order-${orderId}.eml`;
  return `id-${createHash('sha256').update(messageId).digest('hex')}.eml`;
}

/** Accepts only names that `mailFileName` can produce, which excludes paths and temporary files. */
export function isMailFileName(name: string): boolean {
  return /^(?:order-[0-9a-f-]{36}|id-[0-9a-f]{64})\.eml$/.test(name);
}

const receiptPattern = /^<order-([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})@shop\.holdfast\.example>$/;
