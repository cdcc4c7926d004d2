import { unescape as percentDecode } from 'node:querystring';
import type { AlertMessage } from '@holdfast/contract';

export function postToWebhook(webhook: string, message: AlertMessage, signal: AbortSignal): Promise<void> {
  const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': message.id };
  return callSecretUrl('The webhook', webhook, { method: 'POST', headers, body: JSON.stringify(message), signal });
}

/** Errors quote neither `fetch` nor the response, which may both repeat the URL. */
export async function callSecretUrl(subject: string, url: string, init: RequestInit): Promise<void> {
  const { origin, pathname, search, username, password } = new URL(url);
  const headers = new Headers(init.headers);
  // `fetch` rejects a URL with credentials.
  if (username !== '' || password !== '') {
    headers.set('Authorization', `Basic ${Buffer.from(percentDecode(`${username}:${password}`)).toString('base64')}`);
  }
  // Following a redirect could turn the request into a GET, whose success would deliver nothing.
  const request = { ...init, headers, redirect: 'manual' } as const;
  const response = await fetch(origin + pathname + search, request).catch((error: Error) => {
    const code = (error.cause as NodeJS.ErrnoException | undefined)?.code ?? error.name;
    throw new Error(`${subject} could not be reached (${code}).`);
  });
  await response.body?.cancel().catch(() => {});
  if (!response.ok) throw new Error(`${subject} responded with HTTP status ${response.status}.`);
}
