import { type Job, Process, Processor, type StepContext } from '@holdfast/nestjs';
import { type Order, totalCents } from '../orders/order.js';
import { ORDERS } from '../orders/queues.js';
import { warehouseOf } from '../orders/warehouse.js';
import { APPROVAL_CENTS_MIN, APPROVAL_TIMEOUT_MS, DECISIONS } from './approval.js';

@Processor(ORDERS.queue, { steps: { timeoutMs: 30_000 } })
export class FulfillmentProcessor {
  /**
   * Runs from the top after a wait or a crash, and finished steps return their recorded results. Payments are
   * simulated: a real shop would pass each step's `key` to its provider as the idempotency key, with its `signal`.
   */
  @Process(ORDERS.job)
  async fulfill({ payload: order }: Job<Order>, { step }: StepContext) {
    const payment = await step.run('charge', ({ key }) => ({ id: key, cents: totalCents(order) }));
    if (payment.cents >= APPROVAL_CENTS_MIN) {
      const decision = await step.receive('approval', { messages: DECISIONS, timeoutMs: APPROVAL_TIMEOUT_MS });
      if (decision?.name !== 'approve') return step.run('refund', () => ({ refunded: payment.id }));
    }
    return step.run('ship', () => ({ shippedFrom: warehouseOf(order), paidBy: payment.id }));
  }
}
