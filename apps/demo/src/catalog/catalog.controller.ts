import { Flows, InjectFlows, InjectQueue, Queue } from '@holdfast/nestjs';
import { Controller, Post } from '@nestjs/common';
import { CATALOG, type CatalogJobs } from './catalog-jobs.js';

/** A supplier's price list, in which three rows lack a price. */
const PRICE_LIST = Array.from({ length: 200 }, (_, index) => ({
  sku: `part-${index + 1}`,
  priceCents: index % 64 === 63 ? 0 : 500 + 10 * index,
}));

@Controller('catalog')
export class CatalogController {
  constructor(
    @InjectFlows() private readonly flows: Flows,
    @InjectQueue(CATALOG) private readonly catalog: Queue<CatalogJobs>,
  ) {}

  /** Returns 201 once the batch is sealed. */
  @Post('imports')
  async import(): Promise<{ readonly flowId: string }> {
    const callback = this.catalog.draft('report-import', null);
    const batch = await this.flows.openBatch({ name: 'Price list import', callback });
    await batch.add(PRICE_LIST.map((row) => this.catalog.draft('import-row', row)));
    await batch.seal();
    return { flowId: batch.id };
  }
}
