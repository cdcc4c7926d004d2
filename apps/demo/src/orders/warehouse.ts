import { type Order } from './order.js';

/** Each warehouse receives webhooks at an endpoint of its own. */
const WAREHOUSES = ['north', 'south', 'west'] as const;

/** Picks the warehouse that ships an order. A real shop would go by the address. */
export function warehouseOf({ orderId }: Order): string {
  return WAREHOUSES[Number.parseInt(orderId.slice(0, 8), 16) % WAREHOUSES.length]!;
}
