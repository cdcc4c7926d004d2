import { SeededRandom } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { orderForm } from '../orders/order.js';
import { randomOrder } from './random-order.js';

it('generates valid orders', () => {
  const random = new SeededRandom(1);
  for (let number = 0; number < 200; number++) {
    const order = randomOrder(random);
    expect(orderForm.parse(order)).toEqual(order);
  }
});
