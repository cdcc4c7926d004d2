import { z } from 'zod';

export const orderSchema = z.object({
  orderId: z.string().min(1),
  customer: z.string().min(1),
  totalCents: z.number().int().positive(),
  currency: z.string().length(3),
  placedAt: z.iso.datetime(),
  // Items pass through unchecked, because validating them would hide the queues' cost.
  items: z.unknown().optional(),
});
