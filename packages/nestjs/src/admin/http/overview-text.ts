import type { StoreHealth } from '@holdfast/contract';

/** Builds the JSON of an `OverviewResponse`. @param queues `QueueSnapshot.json` */
export function overviewText(serverTimeMs: number, health: StoreHealth, queues: string): string {
  return `{"serverTimeMs":${serverTimeMs},"health":${JSON.stringify(health)},${queues.slice(1)}`;
}
