import type { IncomingHttpHeaders } from 'node:http';
import type { CanActivate, ExecutionContext } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiError } from '../http/api-error.js';
import { isUpload } from '../job-files/uploaded-file.js';

const JSON_TYPE = /^application\/json\s*(;|$)/i;

/**
 * Blocks cross-origin reads of the API, even if the application's CORS settings allow them. It does not guard the
 * dashboard's files: they contain no secrets, and browsers send an `Origin` for scripts that may not match `Host`
 * behind a proxy.
 */
export class SameOriginGuard implements CanActivate {
  canActivate(context: ExecutionContext): boolean {
    rejectCrossOrigin(context.switchToHttp().getRequest<AdminRequest>().headers);
    return true;
  }
}

/**
 * CSRF protection for requests that change something. The custom header forces a preflight, and the origin check still
 * applies if the application's CORS settings are permissive.
 * @throws ApiError
 */
export function requireSameOrigin(headers: IncomingHttpHeaders): void {
  if (!JSON_TYPE.test(headers['content-type'] ?? '') && !isUpload(headers['content-type'])) {
    throw new ApiError(415, 'NOT_JSON', 'The request must have Content-Type: application/json.');
  }
  if (headers['x-holdfast-request'] !== '1') throw crossSite('the header X-Holdfast-Request: 1 is missing');
  requireSameOriginSource(headers);
}

/** Browsers send `Origin` on every cross-origin read. Scripts and links send none, and pass. @throws ApiError */
function rejectCrossOrigin(headers: IncomingHttpHeaders): void {
  if (headers.origin !== undefined) requireSameOriginSource(headers);
}

function requireSameOriginSource(headers: IncomingHttpHeaders): void {
  const site = headers['sec-fetch-site'];
  if (site === undefined && headers.origin === undefined) {
    throw crossSite('it has no Origin or Sec-Fetch-Site header. Scripts must send Sec-Fetch-Site: same-origin');
  }
  if (site === undefined && !originMatchesHost(headers)) {
    throw crossSite(
      'its Origin does not match its Host. Over plain HTTP, a proxy must forward the Host header unchanged',
    );
  }
  if (site !== undefined && site !== 'same-origin') throw crossSite('it came from another origin');
}

function crossSite(reason: string): ApiError {
  return new ApiError(403, 'CROSS_SITE_REQUEST', `The request was rejected because ${reason}. Nothing was changed.`);
}

function originMatchesHost(headers: IncomingHttpHeaders): boolean {
  const { origin } = headers;
  const host = headers.host ?? headers[':authority'];
  if (origin === undefined || typeof host !== 'string' || !/^https?:\/\/[^/]+$/.test(origin)) return false;
  const scheme = origin.slice(0, origin.indexOf(':'));
  if (!URL.canParse(origin) || !URL.canParse(`${scheme}://${host}`)) return false;
  // Parsing as URLs ignores an explicit default port.
  return new URL(origin).host === new URL(`${scheme}://${host}`).host;
}
