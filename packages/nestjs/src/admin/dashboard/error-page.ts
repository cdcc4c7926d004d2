import { createHash } from 'node:crypto';
import type { Problem } from '@holdfast/contract';
import { escapeHtml } from './html-escape.js';

const STYLE = `
:root { color-scheme: light dark; font: 16px/1.5 ui-sans-serif, system-ui, sans-serif; }
body { max-width: 42rem; margin: 12vh auto 0; padding: 0 1.5rem; }
h1 { font-size: 1.25rem; }
pre { padding: 1rem; overflow-x: auto; border: 1px solid; border-radius: 6px; font: 13px/1.5 ui-monospace, monospace; }
footer { margin-top: 2rem; font-size: 0.75rem; opacity: 0.75; }`;

/** Allows this one inline style in the page's content security policy. */
export const ERROR_PAGE_STYLE_HASH = `sha256-${createHash('sha256').update(STYLE).digest('base64')}`;

const WITH_USERS = `HoldfastAdminModule.forRoot({
  path: '/admin/queues',
  users: [{ name: 'ops', password: process.env.OPS_PASSWORD, role: 'operator' }],
})`;

const WITH_AUTHORIZE = `HoldfastAdminModule.forRoot({
  path: '/admin/queues',
  authorize: ({ request }: AdminContext<{ user?: User }>) =>
    request.user?.isStaff
      ? { role: 'operator', actor: request.user.email }
      : null,
})`;

/** A static HTML page that explains why the dashboard is unavailable and how to fix that. */
export function errorPage(problem: Problem): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(heading(problem))} · Holdfast</title>
<style>${STYLE}</style>
</head>
<body>
<main>
<h1>${escapeHtml(heading(problem))}</h1>
<p>${escapeHtml(problem.detail)}</p>
${problem.code === 'ACCESS_CLOSED' ? nextStep() : ''}
</main>
<footer>${escapeHtml(problem.code)} · request ${escapeHtml(problem.requestId)}</footer>
</body>
</html>
`;
}

function heading(problem: Problem): string {
  if (problem.code === 'ACCESS_CLOSED') return 'This dashboard is closed';
  if (problem.code === 'TOKEN_REQUIRED') return 'Open the link in your terminal';
  if (problem.code === 'DASHBOARD_NOT_BUILT') return 'The dashboard is not built';
  return problem.title;
}

function nextStep(): string {
  return `<p>To open it, list its users with their roles (<code>viewer</code>, <code>operator</code> or <code>admin</code>):</p>
<pre>${escapeHtml(WITH_USERS)}</pre>
<p>If your application has its own login, pass a function that returns the role and the user, or <code>null</code>:</p>
<pre>${escapeHtml(WITH_AUTHORIZE)}</pre>
<p>On your own machine, <code>allowLoopbackInDevelopment: true</code> makes the application log a link that opens it.
That option has no effect in a deployed application or through a proxy.</p>`;
}
