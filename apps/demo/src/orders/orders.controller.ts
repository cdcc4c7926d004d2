import { Body, Controller, Post } from '@nestjs/common';
import { ValidationPipe } from '../http/validation.pipe.js';
import { type OrderForm, orderForm } from './order.js';
import { OrdersService, type PlacedOrder } from './orders.service.js';

@Controller('orders')
export class OrdersController {
  constructor(private readonly orders: OrdersService) {}

  /** Returns 201 once the order's jobs are durable. An invalid body gets a 400 that names the fields. */
  @Post()
  place(@Body(new ValidationPipe(orderForm)) form: OrderForm): Promise<PlacedOrder> {
    return this.orders.place(form);
  }
}
