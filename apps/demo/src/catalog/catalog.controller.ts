import { Flows, InjectFlows, InjectQueue, type QueueOf } from '@holdfast/nestjs';
import { Controller, Param, Post, Sse } from '@nestjs/common';
import { finalize, from, map } from 'rxjs';
import { CATALOG } from './catalog-jobs.js';

/** A supplier's price list, in which three rows lack a price. */
const PRICE_LIST = Array.from({ length: 200 }, (_, index) => ({
  sku: `part-${index + 1}`,
  priceCents: index % 64 === 63 ? 0 : 500 + 10 * index,
}));

@Controller('catalog')
export class CatalogController {
  constructor(
    @InjectFlows() private readonly flows: Flows,
    @InjectQueue(CATALOG) private readonly catalog: QueueOf<typeof CATALOG>,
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

  @Sse('imports/:id/progress')
  progress(@Param('id') id: string) {
    const stop = new AbortController();
    return from(this.flows.watch(id, { signal: stop.signal })).pipe(
      map((data) => ({ data })),
      finalize(() => stop.abort()),
    );
  }
}
