import { type JobStore, type StoreHealth } from '@holdfast/contract';
import { type LogStore } from '@holdfast/core';
import { type Logger } from '@nestjs/common';

/** Says when a log store stops taking jobs, and when it takes them again. Of a database that fails, its workers tell. */
export function logHealth(store: JobStore & Partial<Pick<LogStore, 'onHealthChange'>>, logger: Logger): void {
  if (store.onHealthChange === undefined) return;
  let told: string | undefined;
  const tell = ({ status, detail }: StoreHealth) => {
    // The free bytes and the time until the next try change all along, and are no news.
    const news = detail?.replace(/\d+/g, '');
    if (status === 'opening' || status === 'closed' || news === told) return;
    told = news;
    if (status === 'open') logger.log('The store takes jobs again.');
    else logger.error(`The store ${status === 'full' ? 'is full, and takes no new jobs' : 'has failed'}. ${detail}`);
  };
  store.onHealthChange(tell);
  tell(store.health());
}
