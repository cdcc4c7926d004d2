import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ChunkLoadError, chunkLoadFailed } from './chunk-load-error.js';

const ENTRY = './assets/index-old.js';
const pageOf = (entry: string) =>
  new Response(`<script id="holdfast-config"></script><script src="${entry}"></script>`);

beforeEach(() => {
  // Detached, so that the test's DOM does not load it.
  const script = document.createElement('script');
  script.setAttribute('src', ENTRY);
  vi.spyOn(document, 'querySelector').mockReturnValue(script);
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

async function expectErrorWithoutReload(respond: () => Promise<Response>): Promise<void> {
  const reload = vi.spyOn(window.location, 'reload').mockImplementation(() => {});
  const fetch = vi.fn(respond);
  vi.stubGlobal('fetch', fetch);
  await Promise.all([1, 2].map(() => expect(chunkLoadFailed(new TypeError())).rejects.toThrow(ChunkLoadError)));
  expect(fetch).toHaveBeenCalledOnce();
  expect(reload).not.toHaveBeenCalled();
}

it.each([
  ['is unreachable', () => Promise.reject(new TypeError('Failed to fetch'))],
  ['is replaced by the error page of a proxy', async () => new Response('Bad Gateway', { status: 502 })],
  ['asks for a login', async () => new Response('<form>Sign in</form>')],
  ['still has the same build', async () => pageOf(ENTRY)],
])('does not reload if the server %s', (_, respond) => expectErrorWithoutReload(respond));

it('does not reload if it cannot record that it did', () => {
  const setItem = () => {
    throw new DOMException('The storage is full.', 'QuotaExceededError');
  };
  vi.stubGlobal('sessionStorage', { getItem: () => null, setItem });
  return expectErrorWithoutReload(async () => pageOf('./assets/index-new.js'));
});
