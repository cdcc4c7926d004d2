import { z } from 'zod';

export const SHIPPING = 'shipping';

const OFFLINE_MS_MAX = 3_600_000;
const OFFLINE_PROBLEM = `must be an integer from 0 to ${OFFLINE_MS_MAX}`;

/** The body of `POST /shipments`, which may be absent. */
export const shipmentForm = z
  .object(
    {
      printerOfflineMs: z
        .number(OFFLINE_PROBLEM)
        .int(OFFLINE_PROBLEM)
        .min(0, OFFLINE_PROBLEM)
        .max(OFFLINE_MS_MAX, OFFLINE_PROBLEM)
        .default(0),
    },
    'must be a JSON object',
  )
  .prefault({});

export type ShipmentForm = z.infer<typeof shipmentForm>;

/** Payload types by job name. */
export type ShippingJobs = {
  'reserve-stock': { skus: readonly string[] };
  'pick-item': { sku: string };
  'print-label': { printerOfflineUntilMs: number };
  'hand-over': { carrier: string };
  'notify-customer': { email: string };
};
