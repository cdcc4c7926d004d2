import { HoldfastModule } from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { SHIPPING } from './shipment.js';
import { ShipmentsController } from './shipments.controller.js';
import { ShippingProcessor } from './shipping.processor.js';

@Module({
  imports: [HoldfastModule.registerQueue({ name: SHIPPING })],
  controllers: [ShipmentsController],
  providers: [ShippingProcessor],
})
export class ShippingModule {}
