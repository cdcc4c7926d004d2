import { expect, it } from 'vitest';
import { addressWithoutLogin, apiUrl, mountPath } from './mount.js';

it('derives the mount path from the base URL', () => {
  expect(mountPath('https://shop.example/ops/queues/')).toBe('/ops/queues');
  expect(mountPath('https://shop.example/')).toBe('');
});

it('removes a login from the address, and leaves any other address alone', () => {
  const address = 'https://shop.example/q/jobs?q=ada@example.org';
  expect(addressWithoutLogin('https://ada:secret@shop.example/q/', address)).toBe(address);
  expect(addressWithoutLogin('https://ada@shop.example/q/', address.replace('//', '//ada@'))).toBe(address);
  expect(addressWithoutLogin('https://shop.example/q/', address)).toBeUndefined();
});

it('builds API URLs under the mount path and escapes segments and parameters', () => {
  const url = apiUrl(
    ['jobs', 'a/b?#'],
    { queue: 'x&y=z +', limit: 50, cursor: undefined, name: '' },
    'https://shop.example/q/',
  );
  expect(url.href).toBe('https://shop.example/q/api/v1/jobs/a%2Fb%3F%23?queue=x%26y%3Dz+%2B&limit=50');
});
