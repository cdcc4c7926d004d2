import { type OrderForm } from './order.js';

/** With DEMO_POISON=on, ordering this SKU kills the process that handles the receipt. */
export const POISON_SKU = 'poison';

export const RECEIPT_ATTEMPTS_MAX = 8;

/**
 * Every crash also costs the other running receipts an attempt. The poison job gets fewer attempts than they do, so
 * that it is dead before they run out.
 */
export const POISON_ATTEMPTS_MAX = 4;

export function isPoison(order: Pick<OrderForm, 'items'>): boolean {
  return order.items.some(({ sku }) => sku === POISON_SKU);
}
