import { type RecoveryReport } from '@holdfast/contract';
import { DASHBOARD_PATH } from './dashboard-access.js';
import { type DemoConfig } from './demo-config.js';
import { LOOPBACK } from './http/free-port.js';
import { POISON_SKU } from './orders/poison.js';
import { type RunningShop } from './start-shop.js';

/** The text printed at startup: URLs, the recovery result and things to try. */
export function startupBanner(config: DemoConfig, { port, pid, recovery, processes }: RunningShop): string {
  const shop = `http://${LOOPBACK}:${port}`;
  const taken =
    config.port === 0 || config.port === port
      ? []
      : [`Port ${config.port} is in use; listening on ${port} instead.`, ''];
  const owner = processes[0]?.pid ?? pid;
  const sharing = `  Sharing    ${processes.map((other) => other.pid).join(', ')}; ${owner} owns the log`;
  return [
    '',
    ...taken,
    `  Shop       ${shop}`,
    `  Dashboard  ${shop}${DASHBOARD_PATH}`,
    `  Data       ${config.queueDirectory}, ${config.mailDirectory}`,
    `  Recovery   ${describeRecovery(recovery)}`,
    `  Process    ${pid}, seed ${config.seed}`,
    ...(processes.length > 1 ? [sharing] : []),
    '',
    'Things to try:',
    '',
    '  Place an order:',
    `    curl -s ${shop}/orders -H 'Content-Type: application/json' -d '${JSON.stringify(exampleOrder(config))}'`,
    owner === pid
      ? '  Kill the shop, then restart it with "npm run demo". Every confirmed order still gets exactly one email:'
      : '  Kill the owner of the log. Another process takes over, and the shop keeps taking orders:',
    `    kill -9 ${owner}`,
    '  Order a quantity of 100. The order waits for your approval on the shop page, even after a kill:',
    `    ${shop}/#approvals-heading`,
    '  Let a job write a report, and watch its output arrive:',
    `    ${shop}/#report-heading`,
    '  Chat with the shop assistant, and make its mock model fail in the middle of an answer:',
    `    ${shop}/assistant`,
    '  Fix the flaky webhook receiver, then retry the dead letters in the dashboard:',
    `    curl -s -X POST ${shop}/receiver/fix`,
    '  Start a flow of six jobs, and watch it under Flows in the dashboard:',
    `    curl -s -X POST ${shop}/shipments`,
    config.customer
      ? `  Stop the simulated customer, which orders about once a second:\n    curl -s -X POST ${shop}/customer/stop`
      : `  Start the simulated customer, which orders about once a second:\n    curl -s -X POST ${shop}/customer/start`,
    '',
    'Press Ctrl-C to shut down gracefully.',
    '',
  ].join('\n');
}

function describeRecovery({ kind, recordsReplayed, tookMs, leasesEnded }: RecoveryReport): string {
  if (kind === 'new') return 'new queue';
  const read = `${recordsReplayed} records replayed in ${Math.round(tookMs)} ms`;
  if (kind === 'clean') return `clean shutdown; ${read}`;
  const interrupted = leasesEnded.retried + leasesEnded.dead;
  return `unclean shutdown, ${interrupted} ${interrupted === 1 ? 'job' : 'jobs'} interrupted; ${read}`;
}

function exampleOrder(config: DemoConfig) {
  return {
    customer: { name: 'Ada', email: 'ada@example.org' },
    items: [{ sku: config.poison ? POISON_SKU : 'rope-20m', quantity: 2, unitPriceCents: 1999 }],
  };
}
