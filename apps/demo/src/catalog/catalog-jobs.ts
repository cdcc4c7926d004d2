export const CATALOG = 'catalog';

/** Payload types by job name. */
export type CatalogJobs = {
  'import-row': { sku: string; priceCents: number };
  'report-import': null;
};
