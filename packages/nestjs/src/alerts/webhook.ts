import { unescape as percentDecode } from 'node:querystring';
import type { AlertMessage } from '@holdfast/contract';

/** The URL is a secret. Errors therefore quote neither `fetch` nor the response, which may both repeat it. */
export async function postToWebhook(webhook: string, message: AlertMessage, signal: AbortSignal): Promise<void> {
  const { origin, pathname, search, username, password } = new URL(webhook);
  const headers = new Headers({ 'Content-Type': 'application/json', 'Idempotency-Key': message.id });
  // `fetch` rejects a URL with credentials.
  if (username !== '' || password !== '') {
    headers.set('Authorization', `Basic ${Buffer.from(percentDecode(`${username}:${password}`)).toString('base64')}`);
  }
  // Following a redirect could turn the request into a GET, whose success would deliver nothing.
  const request = { method: 'POST', headers, body: JSON.stringify(message), redirect: 'manual', signal } as const;
  const response = await fetch(origin + pathname + search, request).catch((error: Error) => {
    const code = (error.cause as NodeJS.ErrnoException | undefined)?.code ?? error.name;
    throw new Error(`The webhook could not be reached (${code}).`);
  });
  await response.body?.cancel().catch(() => {});
  if (!response.ok) throw new Error(`The webhook responded with HTTP status ${response.status}.`);
}
