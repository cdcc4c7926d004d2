import { randomUUID } from 'node:crypto';
import type { Alert, AlertMessage, AlertNotification } from '@holdfast/contract';
import { publicAlert, type StoredAlert, type StoredMessage } from './alert-state.js';

const LINES_PER_KIND_MAX = 3;

/** What makes a mention, or a link of a bare URL, host name or address. The point of a decimal number does not. */
const ACTIVE_CHARACTER =
  /[@#](?=\S)|:(?=\/\/)|(?<=\b(?:mailto|tel|sms)):|(?<=\S)[.。．｡](?=\p{L}|\d+\.\d)|(?<=\])\(/giu;

/** Makes text inert in Slack, on one line. Slack links bare URLs and domains, so they become `example[.]com`. */
export function escapeForSlack(text: string): string {
  return text
    .replace(/\p{Cf}/gu, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .replace(ACTIVE_CHARACTER, '[$&]')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}

/** `label` and `dashboardUrl` come from the application, and are not escaped. */
export function messageOf(
  label: string,
  changes: readonly StoredAlert[],
  omitted: number,
  dashboardUrl?: string,
): StoredMessage {
  const root = dashboardUrl?.replace(/\/+$/, '');
  const plain = changes.map((change) => ({
    ...publicAlert(change),
    ...(root && { url: root + (change.path ?? '/storage') }),
  }));
  const alerts = plain.map((alert) => ({ ...alert, text: escapeForSlack(alert.text) }));
  return {
    id: randomUUID(),
    text: summaryOf(label, alerts, omitted),
    alerts,
    plainText: summaryOf(label, plain, omitted),
    plainTexts: plain.map(({ text }) => text),
  };
}

export function toNotification({ id, text, alerts, plainText = text, plainTexts }: StoredMessage): AlertNotification {
  return {
    id,
    text,
    plainText,
    alerts: alerts.map((alert, index) => ({ ...alert, plainText: plainTexts?.[index] ?? alert.text })),
  };
}

function summaryOf(label: string, alerts: readonly Alert[], omitted: number): string {
  // Only the latest change of a condition, because grouping reorders the lines.
  const latest = new Map(alerts.map((alert) => [alert.key, alert]));
  const groups = new Map<string, Alert[]>();
  for (const alert of latest.values()) {
    const group = `${statusOf(alert)} ${alert.kind}`;
    groups.set(group, [...(groups.get(group) ?? []), alert]);
  }
  const lines = [...groups.values()].flatMap(linesOf);
  if (omitted > 0) lines.push(`Earlier changes that were omitted: ${omitted}.`);
  return [`[${label}]`, ...lines].join(lines.length === 1 ? ' ' : '\n');
}

export function testMessage(label: string, id: string): AlertMessage {
  return { id, text: `[${label}] This is a test. Alerts will be delivered here.`, alerts: [] };
}

function linesOf(group: readonly Alert[]): string[] {
  const lines = group
    .slice(0, LINES_PER_KIND_MAX)
    .map((alert) => `${statusOf(alert)} ${alert.text}${alert.url ? ` ${alert.url}` : ''}`);
  return lines.length === group.length ? lines : [...lines, `… and ${group.length - lines.length} more of this kind.`];
}

function statusOf({ clearedAtMs, severity }: Alert): string {
  return clearedAtMs === undefined ? `Firing: [${severity}]` : 'Cleared:';
}
