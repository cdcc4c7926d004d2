/**
 * The path at which the dashboard is mounted. The server injects `<base href>`, so one build works under any path and
 * behind any proxy. The development server does not, so there it is the root.
 */
export function mountPath(baseUri: string = baseOfPage()): string {
  return new URL('.', baseUri).pathname.replace(/\/$/, '');
}

/**
 * The page's address without its user name and password, or `undefined` if it has neither. Browsers hide them in
 * `location`, but not in the base URL.
 */
export function addressWithoutLogin(baseUri = document.baseURI, address = window.location.href): string | undefined {
  const { username, password } = new URL(baseUri);
  if (username === '' && password === '') return undefined;
  return Object.assign(new URL(address), { username: '', password: '' }).href;
}

export type QueryParameters = Readonly<Record<string, string | number | boolean | undefined>>;

/** Builds the URL of an API route. Escapes the path segments and omits empty parameters. */
export function apiUrl(segments: readonly string[], parameters: QueryParameters = {}, baseUri = baseOfPage()): URL {
  const url = new URL(`api/v1/${segments.map(encodeURIComponent).join('/')}`, baseUri);
  for (const [name, value] of Object.entries(parameters)) {
    if (value !== undefined && value !== '') url.searchParams.set(name, String(value));
  }
  return url;
}

function baseOfPage(): string {
  const hasBase = document.querySelector('base[href]') !== null;
  return hasBase ? document.baseURI : `${window.location.origin}/`;
}
