import { isIPv6, type Server } from 'node:net';
import { Server as TlsServer } from 'node:tls';
import { RequestMethod } from '@nestjs/common';
import type { ApplicationConfig } from '@nestjs/core';
import { isRouteExcluded } from '@nestjs/core/router/utils/exclude-route.util.js';

const LOCAL_ADDRESSES = ['0.0.0.0', '::', '127.0.0.1', '::1'];

/** The URL of the mount at `path`. Returns only a path unless the server listens on a port. */
export function dashboardAddress(server: Server | undefined, config: ApplicationConfig, path: string): string {
  const { exclude = [] } = config.getGlobalPrefixOptions();
  const prefix = isRouteExcluded(exclude, `${path}/`, RequestMethod.GET) ? '' : config.getGlobalPrefix();
  const fullPath = `/${`${prefix}/${path}`.split('/').filter(Boolean).join('/')}`;
  const listening = server?.address?.();
  if (typeof listening !== 'object' || listening === null) return fullPath;
  const { address, port } = listening;
  const host = LOCAL_ADDRESSES.includes(address) ? 'localhost' : isIPv6(address) ? `[${address}]` : address;
  return `${server instanceof TlsServer ? 'https' : 'http'}://${host}:${port}${fullPath}`;
}
