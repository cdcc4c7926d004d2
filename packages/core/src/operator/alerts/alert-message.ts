import { randomUUID } from 'node:crypto';
import type { Alert, AlertMessage } from '@holdfast/contract';
import type { StoredAlert } from './alert-state.js';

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

/** @param label comes from the application, and is not escaped */
export function messageOf(label: string, changes: readonly StoredAlert[], omitted: number): AlertMessage {
  const alerts = changes.map(({ customRedaction: _, ...alert }) => ({ ...alert, text: escapeForSlack(alert.text) }));
  // Only the latest change of a condition, because grouping reorders the lines.
  const latest = new Map(alerts.map((alert) => [alert.key, alert]));
  const groups = new Map<string, Alert[]>();
  for (const alert of latest.values()) {
    const group = `${statusOf(alert)} ${alert.kind}`;
    groups.set(group, [...(groups.get(group) ?? []), alert]);
  }
  const lines = [...groups.values()].flatMap(linesOf);
  if (omitted > 0) lines.push(`Earlier changes that were omitted: ${omitted}.`);
  return { id: randomUUID(), text: [`[${label}]`, ...lines].join(lines.length === 1 ? ' ' : '\n'), alerts };
}

export function testMessage(label: string, id: string): AlertMessage {
  return { id, text: `[${label}] This is a test. Alerts will be delivered here.`, alerts: [] };
}

function linesOf(group: readonly Alert[]): string[] {
  const lines = group.slice(0, LINES_PER_KIND_MAX).map((alert) => `${statusOf(alert)}: ${alert.text}`);
  return lines.length === group.length ? lines : [...lines, `… and ${group.length - lines.length} more of this kind.`];
}

function statusOf({ clearedAtMs }: Alert): string {
  return clearedAtMs === undefined ? 'Firing' : 'Cleared';
}
