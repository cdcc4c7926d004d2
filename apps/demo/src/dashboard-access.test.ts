import { describe, expect, it } from 'vitest';
import { authorizeDashboard } from './dashboard-access.js';

function visit(remoteAddress: string | undefined, host: string | undefined) {
  return authorizeDashboard({
    request: { socket: { remoteAddress } },
    headers: host === undefined ? {} : { host },
    ip: remoteAddress,
  });
}

describe('authorizeDashboard', () => {
  it.each([
    ['127.0.0.1', '127.0.0.1:3000'],
    ['::1', '[::1]:3000'],
    ['::ffff:127.0.0.1', 'localhost'],
  ])('grants the admin role to peer %s with host %s', (peer, host) => {
    expect(visit(peer, host)).toEqual({ role: 'admin', actor: 'local visitor' });
  });

  it.each([
    ['another machine', '192.0.2.7', '127.0.0.1:3000'],
    ['a foreign host name that resolves to loopback', '127.0.0.1', 'evil.example:3000'],
    ['a host name that only starts with localhost', '127.0.0.1', 'localhost.evil.example'],
    ['a missing Host header', '127.0.0.1', undefined],
    ['a disconnected peer', undefined, 'localhost'],
  ])('denies access for %s', (_, peer, host) => {
    expect(visit(peer, host)).toBeNull();
  });
});
