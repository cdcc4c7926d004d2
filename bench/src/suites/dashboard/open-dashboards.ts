import { processorTime } from '../../runner/processor-time.js';
import { ApiClient } from './api-client.js';

/*
 * Simulates ten open dashboards in a separate process. Each listens to the event stream and refreshes its page's data
 * as often as the real dashboard does under constant load.
 */

export interface DashboardsReply {
  /** CPU time used by this process so far. */
  readonly processorMs: number;
}

/** The requests of each dashboard. None polls the overview, which arrives through the event stream. */
const PAGES: readonly Page[] = [
  { slow: ['attention'] },
  { slow: ['attention'] },
  { slow: ['attention'] },
  { slow: ['jobs?limit=50'] },
  { slow: ['jobs?limit=50&state=ready'] },
  { slow: ['jobs?limit=50&queue=queue-007'] },
  { slow: ['dead/groups?limit=50'] },
  { slow: ['dead/groups?limit=50'] },
  { fast: ['leases'], slow: ['workers', 'storage'] },
  { slow: ['storage', 'latency?measure=sync&stepMs=1000', 'latency?measure=commitRecords&stepMs=1000'] },
];
/** The dashboard's refresh intervals while jobs change constantly. */
const FAST_MS = 2000;
const SLOW_MS = 4000;

interface Page {
  readonly fast?: readonly string[];
  readonly slow: readonly string[];
}

const [, , port] = process.argv;
if (port === undefined || process.send === undefined)
  throw new Error('This script is started by the dashboard suite, with a port as its argument.');
let close: (() => void) | undefined;
process.on('message', (wanted: 'open' | 'close') => {
  if (wanted === 'open') close ??= openAll(Number(port));
  else {
    close?.();
    close = undefined;
  }
  process.send?.({ processorMs: processorTime().process / 1000 } satisfies DashboardsReply);
});

function openAll(at: number): () => void {
  const closers = PAGES.map((page, index) => open(at, page, `dashboard-${index}`, index * (SLOW_MS / PAGES.length)));
  return () => {
    for (const one of closers) one();
  };
}

function open(at: number, { fast = [], slow }: Page, actor: string, afterMs: number): () => void {
  const client = new ApiClient(at);
  const endStream = client.stream(actor);
  const every = (ms: number, paths: readonly string[]) => {
    const ask = () => {
      for (const path of paths) client.timed(path).catch(() => {});
    };
    ask();
    return setInterval(ask, ms);
  };
  const timers: NodeJS.Timeout[] = [];
  const begun = setTimeout(() => timers.push(every(FAST_MS, fast), every(SLOW_MS, slow)), afterMs);
  return () => {
    clearTimeout(begun);
    for (const timer of timers) clearInterval(timer);
    endStream();
    client.close();
  };
}
