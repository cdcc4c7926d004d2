// Run by the generated application's own unit test setup, Jest or Vitest.
import { classSchema } from '@holdfast/nestjs';
import { HoldfastTesting, HoldfastTestingModule } from '@holdfast/nestjs/testing';
import { Test } from '@nestjs/testing';
import { IsEmail } from 'class-validator';
import { OrdersController, OrdersModule } from './orders.module.js';

class OrderDto {
  @IsEmail() email: string;
}

const order = { email: 'ada@example.org', placedAt: new Date(0) };

it('runs a job on the in-memory store', async () => {
  const app = await Test.createTestingModule({ imports: [OrdersModule, HoldfastTestingModule] }).compile();
  await app.init();
  await app.get(OrdersController).place(order);
  const jobs = app.get(HoldfastTesting);
  jobs.expectEnqueued({ name: 'send', payload: { placedAt: new Date(0) } }, { times: 1 });
  expect(await jobs.drain()).toMatchObject({ completed: 1, failed: 0 });
  await app.close();
});

it('loads the optional peers of classSchema', async () => {
  expect(await classSchema(OrderDto)['~standard'].validate(order)).toEqual({ value: expect.any(OrderDto) });
});
