import { Controller, Get, Inject, Req, Res, SetMetadata, UseFilters, UseGuards } from '@nestjs/common';
import { ADMIN_OPTIONS, type AdminEnvironment, type HoldfastAdminOptions } from '../admin-options.js';
import { AdminAccessGuard } from '../auth/admin-access.guard.js';
import { IS_PAGE } from '../auth/admin-access.js';
import { DevelopmentLogin } from '../auth/development-login.js';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiError } from '../http/api-error.js';
import { PageFilter } from '../http/problem.filter.js';
import { PACKAGE_VERSION } from '../package-version.js';
import { DashboardFiles, HASHED_FILES } from './dashboard-files.js';
import { escapeHtml, scriptSafeJson } from './html-escape.js';
import { baseHref, mountedPath } from './mount-base.js';

const NOT_BUILT =
  'The files of @holdfast/dashboard were missing when the application started. Build that package and restart. The API works without it.';

/** What the dashboard reads from the element `holdfast-config` before its first request. */
interface DashboardConfig {
  readonly version: string;
  readonly environment?: AdminEnvironment;
}

const HEAD = /<head[^>]*>/i;

/**
 * Serves the dashboard's files by exact name, and its HTML page for every other path, because routing happens in the
 * browser. `placeCatchAll` sets the controller's path. Requests for files check credentials too, so they must not skip
 * the application's throttler.
 */
@Controller()
@SetMetadata(IS_PAGE, true)
@UseGuards(AdminAccessGuard)
@UseFilters(PageFilter)
export class StaticAppController {
  readonly #files: DashboardFiles;
  readonly #reply: AdminReply;
  readonly #login: DevelopmentLogin;
  readonly #options: HoldfastAdminOptions;

  constructor(
    files: DashboardFiles,
    reply: AdminReply,
    login: DevelopmentLogin,
    @Inject(ADMIN_OPTIONS) options: HoldfastAdminOptions,
  ) {
    this.#files = files;
    this.#reply = reply;
    this.#login = login;
    this.#options = options;
  }

  @Get()
  show(@Req() request: AdminRequest, @Res() response: unknown): void {
    const { tail } = mountedPath(request);
    const file = this.#files.file(tail, request.headers['accept-encoding']);
    const redirect = this.#login.exchange(request);
    if (redirect !== undefined) this.#reply.redirect(response, redirect);
    else if (file !== undefined) this.#reply.file(response, file, request.headers['if-none-match']);
    // Serving HTML in place of a script from an older build would cause a confusing error in the browser.
    else if (tail.startsWith(HASHED_FILES))
      throw new ApiError(404, 'FILE_NOT_FOUND', 'The dashboard has no such file.');
    else this.#showPage(request, response);
  }

  #showPage(request: AdminRequest, response: unknown): void {
    const { index } = this.#files;
    if (index === undefined) throw new ApiError(503, 'DASHBOARD_NOT_BUILT', NOT_BUILT);
    const { environment } = this.#options;
    const config = { version: PACKAGE_VERSION, ...(environment === undefined ? {} : { environment }) };
    this.#reply.dashboard(response, dashboardPage(index, baseHref(request), config));
  }
}

/** Inserts the base URL and the config at the start of `<head>`, before any element with a relative URL. */
function dashboardPage(index: string, baseHref: string, config: DashboardConfig): string {
  const head = HEAD.exec(index);
  const at = head === null ? 0 : head.index + head[0].length;
  const added = `
    <base href="${escapeHtml(baseHref)}">
    <script type="application/json" id="holdfast-config">${scriptSafeJson(config)}</script>`;
  return index.slice(0, at) + added + index.slice(at);
}
