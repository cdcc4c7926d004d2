import { STORE_LIMITS } from './bounds.js';

/** Yields all pages of a list that has cursors. A page is read only when the caller asks for it. */
export async function* readPages<Page extends { readonly next?: string | undefined }>(
  read: (request: { readonly limit: number; readonly cursor?: string }) => Promise<Page>,
  pagesMax = Number.POSITIVE_INFINITY,
): AsyncGenerator<Page> {
  const limit = STORE_LIMITS.pageRowsMax;
  let page = await read({ limit });
  yield page;
  for (let pages = 1; page.next !== undefined && pages < pagesMax; pages++) {
    page = await read({ limit, cursor: page.next });
    yield page;
  }
}
