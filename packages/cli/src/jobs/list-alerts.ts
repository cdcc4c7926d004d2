import type { Alert, JobStore } from '@holdfast/contract';
import type { CommandContext } from '../command-context.js';
import { operatorOn } from '../operator-actions.js';
import { unlessOwnerFails } from '../source/application-store.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { type Column, tableLines } from '../terminal/table.js';
import { timeText } from './job-text.js';

const NO_SENDER =
  'No running process sends alerts, so this list does not show whether the queues are healthy. ' +
  'Check them with holdfast status, or set alerts.webhook or alerts.notify in HoldfastModule.forRoot().';
const NOT_STORED = 'The store cannot record alerts now, so this list may be incomplete. Run: holdfast status <store>';

const COLUMNS: readonly Column<Alert>[] = [
  { title: 'SEVERITY', text: ({ severity }) => severity },
  { title: 'SINCE', text: ({ firedAtMs }) => timeText(firedAtMs) },
  { title: 'KIND', text: ({ kind }) => kind },
  { title: 'QUEUE', text: ({ queue = '' }) => queue },
  { title: 'ALERT', text: ({ text }) => text },
];

export async function listAlerts(
  command: StoreCommand<'alerts'>,
  store: JobStore,
  context: CommandContext,
): Promise<void> {
  const { out, err } = context;
  const listed = await unlessOwnerFails(store, async () => {
    const operator = await operatorOn(store, context);
    return operator.alerts.list({ limit: Number.POSITIVE_INFINITY });
  });
  const { status, detail: storeError } = store.health();
  const { configured, silences, deliveryError } = listed;
  const alerts = listed.alerts.filter(({ clearedAtMs }) => clearedAtMs === undefined);
  if (status !== 'open') err.line(NOT_STORED, 'warning');
  else if (!configured) err.line(NO_SENDER, 'warning');
  if (command.json) return out.jsonLines({ configured, alerts, silences, deliveryError, storeError });
  if (alerts.length > 0) for (const line of tableLines(COLUMNS, alerts)) out.line(line);
  else if (configured && status === 'open') err.line('No alert is open.');
  for (const { key, actor, untilMs } of silences) err.line(`${actor} has silenced ${key} until ${timeText(untilMs)}.`);
  if (deliveryError !== undefined) err.line(`The latest message was not delivered: ${deliveryError}`, 'warning');
}
