import type { AdminEnvironment } from '../admin-options.js';
import { escapeHtml, scriptSafeJson } from './html-escape.js';

/** What the dashboard reads from the element `holdfast-config` before its first request. */
export interface DashboardConfig {
  readonly version: string;
  readonly environment?: AdminEnvironment;
}

const HEAD = /<head[^>]*>/i;

/** Inserts the base URL and the config at the start of `<head>`, before any element with a relative URL. */
export function dashboardPage(index: string, baseHref: string, config: DashboardConfig): string {
  const head = HEAD.exec(index);
  const at = head === null ? 0 : head.index + head[0].length;
  const added = `
    <base href="${escapeHtml(baseHref)}">
    <script type="application/json" id="holdfast-config">${scriptSafeJson(config)}</script>`;
  return index.slice(0, at) + added + index.slice(at);
}
