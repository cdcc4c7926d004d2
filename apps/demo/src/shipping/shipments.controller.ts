import { Flows, InjectFlows, InjectQueue, Queue } from '@holdfast/nestjs';
import { Body, Controller, Post } from '@nestjs/common';
import { ValidationPipe } from '../http/validation.pipe.js';
import { SHIPPING, type ShipmentForm, type ShippingJobs, shipmentForm } from './shipment.js';

@Controller('shipments')
export class ShipmentsController {
  constructor(
    @InjectFlows() private readonly flows: Flows,
    @InjectQueue(SHIPPING) private readonly shipping: Queue<ShippingJobs>,
  ) {}

  /** Returns 201 once all jobs of the flow are durable. */
  @Post()
  async start(@Body(new ValidationPipe(shipmentForm)) form: ShipmentForm): Promise<{ readonly flowId: string }> {
    const { shipping } = this;
    const printerOfflineUntilMs = Date.now() + form.printerOfflineMs;
    const { id } = await this.flows.enqueue(
      {
        reserve: shipping.draft('reserve-stock', { skus: ['rope-20m', 'lantern'] }),
        rope: shipping.draft('pick-item', { sku: 'rope-20m' }, { after: ['reserve'] }),
        lantern: shipping.draft('pick-item', { sku: 'lantern' }, { after: ['reserve'] }),
        label: shipping.draft('print-label', { printerOfflineUntilMs }, { after: ['reserve'] }),
        handOver: shipping.draft('hand-over', { carrier: 'Albatross' }, { after: ['rope', 'lantern', 'label'] }),
        notify: shipping.draft('notify-customer', { email: 'ada@example.org' }, { after: ['handOver'] }),
      },
      { name: 'Shipment' },
    );
    return { flowId: id };
  }
}
