/** The payload of every benchmark. Without items, it is 126 bytes of JSON. */
export interface Order {
  readonly orderId: string;
  readonly customer: string;
  readonly totalCents: number;
  readonly currency: string;
  readonly placedAt: string;
  readonly items?: unknown;
}

/** With these items, an order is 20 kB of JSON. */
export const ITEMS = Array.from({ length: 150 }, (_, index) => ({
  sku: `SKU-${100_000 + index}`,
  title: `Organic cotton shirt, pattern ${index}`,
  quantity: 1 + (index % 4),
  priceCents: 1999 + index,
  shipsAt: new Date(Date.UTC(2026, 1, 2, 8, index)),
}));

export function makeOrder(number: number): Order {
  return {
    orderId: `order-${String(number).padStart(10, '0')}`,
    customer: 'customer-4711',
    totalCents: 1299 + (number % 97),
    currency: 'EUR',
    placedAt: '2026-01-31T12:00:00Z',
  };
}
