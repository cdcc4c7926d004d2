import { defineQueue, typed } from '@holdfast/nestjs';

export const CATALOG = defineQueue('catalog', {
  'import-row': { payload: typed<{ sku: string; priceCents: number }>() },
  'report-import': {},
});
