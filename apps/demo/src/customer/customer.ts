import { SeededRandom } from '@holdfast/testing';
import { Inject, Injectable, Logger, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { type DemoConfig } from '../demo-config.js';
import { DEMO_CONFIG } from '../demo-config.module.js';
import { OrdersService } from '../orders/orders.service.js';
import { randomOrder } from './random-order.js';

const PAUSE_MS_MIN = 500;
const PAUSE_MS_MAX = 1_500;

/** A simulated customer that orders about once a second, so that the dashboard has something to show. */
@Injectable()
export class Customer implements OnApplicationBootstrap, OnModuleDestroy {
  readonly #logger = new Logger('Customer');
  readonly #random: SeededRandom;
  #timer: NodeJS.Timeout | undefined;
  #running = false;

  constructor(
    @Inject(DEMO_CONFIG) private readonly config: DemoConfig,
    @Inject(OrdersService) private readonly orders: Pick<OrdersService, 'place'>,
  ) {
    // Offset the seed, or the receiver's failures would correlate with the orders.
    this.#random = new SeededRandom(config.seed + 1);
  }

  get running(): boolean {
    return this.#running;
  }

  onApplicationBootstrap(): void {
    if (this.config.customer) this.start();
  }

  onModuleDestroy(): void {
    this.stop();
  }

  /** Does nothing if already running. */
  start(): void {
    if (this.#running) return;
    this.#running = true;
    this.#scheduleNext();
  }

  /** An order in progress still completes. */
  stop(): void {
    this.#running = false;
    clearTimeout(this.#timer);
  }

  #scheduleNext(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#placeOrder(), this.#random.between(PAUSE_MS_MIN, PAUSE_MS_MAX));
    this.#timer.unref();
  }

  async #placeOrder(): Promise<void> {
    try {
      await this.orders.place(randomOrder(this.#random));
    } catch (error) {
      if (this.#running)
        this.#logger.error(`Could not place an order: ${error instanceof Error ? error.message : error}`);
    }
    if (this.#running) this.#scheduleNext();
  }
}
